package io.actormesh.runtime.ingress.form;

import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A part of a multipart form that is held in memory.
 *
 * @param fileName the name of the file without its directories, or null if the part has none
 * @param mediaType the {@code Content-Type} as the client sent it, or null if the part has none
 */
public record FormPart(
    String name, @Nullable String fileName, @Nullable String mediaType, ByteString bytes) {

  /** Returns the content as text, or rejects the request if it is not valid in its charset. */
  public String text() {
    return FormText.decode(bytes.toArrayUnsafe(), mediaType, "form field '" + name + "'");
  }
}
