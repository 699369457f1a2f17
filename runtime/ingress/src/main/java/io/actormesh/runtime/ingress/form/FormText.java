package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the text of forms and raw bodies. Invalid bytes are rejected, and never replaced. */
public final class FormText {
  /** The field in which a browser names the charset of a form (RFC 7578, section 4.6). */
  static final String CHARSET_FIELD = "_charset_";

  private FormText() {}

  /**
   * Decodes text with the charset of its media type, or as UTF-8 if there is none.
   *
   * @param place the noun for the text in an error message, such as {@code body}
   */
  public static String decode(byte[] bytes, @Nullable String contentType, String place) {
    return decode(bytes, charsetOf(contentType, UTF_8, place), place);
  }

  static String decode(byte[] bytes, Charset charset, String place) {
    return tryDecode(bytes, charset)
        .orElseThrow(() -> invalid("The " + place + " is not valid " + charset + "."));
  }

  static Optional<String> tryDecode(byte[] bytes, Charset charset) {
    try {
      return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Returns the charset of a media type. JSON is always UTF-8 (RFC 8259, section 11). */
  static Charset charsetOf(@Nullable String contentType, Charset fallback, String place) {
    HeaderValue type = HeaderValue.parse(contentType);
    if (type.isJson()) {
      return UTF_8;
    }
    String name = type.parameter("charset");
    // The file command labels arbitrary bytes with this name.
    return name == null || name.equals("binary") ? fallback : charset(name, fallback, place);
  }

  static Charset charset(String name, Charset fallback, String place) {
    try {
      return name.isBlank() ? fallback : Charset.forName(name.strip());
    } catch (IllegalArgumentException unknown) {
      throw new InvalidRequestException(
          ProblemDetails.of(
                  FailureCode.MEDIA_TYPE,
                  "The " + place + " has an unsupported charset (expected: UTF-8).")
              .withFix("Encode the text as UTF-8."));
    }
  }

  public static InvalidRequestException invalid(String detail) {
    return new InvalidRequestException(ProblemDetails.of(FailureCode.BAD_REQUEST, detail));
  }
}
