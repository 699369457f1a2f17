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
  private FormText() {}

  /**
   * Decodes text with the charset of its media type, or as UTF-8 if there is none.
   *
   * @param place the noun for the text in an error message, such as {@code body}
   */
  public static String decode(byte[] bytes, @Nullable String contentType, String place) {
    return decode(bytes, charsetOf(contentType, place), place);
  }

  static String decode(byte[] bytes, Charset charset, String place) {
    return tryDecode(bytes, charset)
        .orElseThrow(
            () ->
                new InvalidRequestException(
                    ProblemDetails.of(
                            FailureCode.BAD_REQUEST,
                            "The " + place + " is not valid " + charset + ".")
                        .withFix(
                            "Encode the text as UTF-8, or name its charset in its Content-Type.")));
  }

  static Optional<String> tryDecode(byte[] bytes, Charset charset) {
    try {
      return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** Returns the charset of a media type. JSON is always UTF-8 (RFC 8259, section 11). */
  static Charset charsetOf(@Nullable String contentType, String place) {
    HeaderValue type = HeaderValue.parse(contentType);
    String name = type.parameter("charset");
    // The file command labels arbitrary bytes as "binary".
    if (type.isJson() || name == null || name.isBlank() || name.equals("binary")) {
      return UTF_8;
    }
    try {
      return Charset.forName(name.strip());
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
