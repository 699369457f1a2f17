package io.actormesh.runtime.ingress.form;

import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/** An event in a form or a raw body. */
public sealed interface BodyPart {
  /**
   * The start of a part.
   *
   * @param fileName the name of the file without its directories, or null if the part has none
   * @param mediaType the {@code Content-Type} as the client sent it, or null if the part has none
   */
  record Start(String name, @Nullable String fileName, @Nullable String mediaType)
      implements BodyPart {

    /** Returns whether the part has a file name, or a media type other than text, JSON or XML. */
    public boolean isFile() {
      HeaderValue media = HeaderValue.parse(mediaType);
      String type = media.type();
      boolean text =
          type.isEmpty() || type.startsWith("text/") || media.isJson() || type.matches(".*[/+]xml");
      return fileName != null || !text;
    }
  }

  /** Bytes of the current part, at least one. */
  record Data(ByteString bytes) implements BodyPart {}

  /** The end of a part or of the body. */
  enum End implements BodyPart {
    PART,
    BODY
  }
}
