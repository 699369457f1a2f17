package io.actormesh.runtime.ingress.form;

import java.nio.charset.Charset;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * A part of a multipart form that is held in memory.
 *
 * @param fileName the name of the file without its directories, or null if the part has none
 * @param mediaType the {@code Content-Type} as the client sent it, or null if the part has none
 * @param formCharset the charset of the part unless its media type has one
 */
public record FormPart(
    String name,
    @Nullable String fileName,
    @Nullable String mediaType,
    ByteString bytes,
    Charset formCharset) {

  /** Returns the content as text, or rejects the request if it is not valid in its charset. */
  public String text() {
    String place = "form field '" + name + "'";
    return FormText.decode(
        bytes.toArrayUnsafe(), FormText.charsetOf(mediaType, formCharset, place), place);
  }
}
