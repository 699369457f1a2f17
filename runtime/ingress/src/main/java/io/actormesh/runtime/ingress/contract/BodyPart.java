package io.actormesh.runtime.ingress.contract;

import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** An event in a form or a raw body. */
sealed interface BodyPart {
  /**
   * The start of a part.
   *
   * @param fileName the name that the client has given the file, or null for a field
   */
  record Start(String name, @Nullable String fileName, String mediaType) implements BodyPart {
    /** Returns whether a browser has sent a file input in which nothing is selected. */
    boolean isUnselectedFile() {
      return "".equals(fileName);
    }
  }

  /** Bytes of the current part. */
  record Data(ByteString bytes) implements BodyPart {}
}
