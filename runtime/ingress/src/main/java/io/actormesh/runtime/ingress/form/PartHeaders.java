package io.actormesh.runtime.ingress.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.io.ByteArrayOutputStream;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the headers of one part of a multipart form. Not thread-safe. */
final class PartHeaders {
  static final int MAX_HEADERS = 100;
  static final int MAX_HEADER_BYTES = 16 * 1024;

  private static final int MAX_QUOTED_LENGTH = 64;
  private static final String MULTIPART = "multipart/";
  private static final Set<String> ENCODING_HEADERS =
      Set.of("content-transfer-encoding", "content-encoding", "transfer-encoding");
  private static final Set<String> IDENTITY_ENCODINGS =
      Set.of("", "7bit", "8bit", "binary", "identity");

  /** The current header with its continuation lines, but without line breaks. */
  private final ByteArrayOutputStream header = new ByteArrayOutputStream();

  private boolean atLineStart = true;
  private boolean afterCarriageReturn;
  private int lines;
  private @Nullable String disposition;
  private @Nullable String mediaType;
  private @Nullable String multipartType;
  private boolean emptyFileName;

  /** Adds a byte, and returns whether it has ended the headers. */
  boolean add(byte next) {
    boolean control = (next >= 0 && next < ' ' && next != '\t') || next == 0x7f;
    if (next != '\n' && (afterCarriageReturn || (control && next != '\r'))) {
      throw FormText.invalid("A header of a part of the form contains a control character.");
    }
    afterCarriageReturn = next == '\r';
    if (afterCarriageReturn) {
      return false;
    }
    if (atLineStart && next != ' ' && next != '\t' && header.size() > 0) {
      endHeader();
    }
    if (next == '\n' && atLineStart) {
      return true;
    }
    atLineStart = next == '\n';
    if (atLineStart) {
      lines++;
    } else {
      header.write(next);
    }
    if (lines > MAX_HEADERS || header.size() > MAX_HEADER_BYTES) {
      throw FormText.invalid(
          "The headers of a part of the form are too large (expected: at most "
              + MAX_HEADERS
              + " lines, and "
              + MAX_HEADER_BYTES
              + " bytes per header).");
    }
    return false;
  }

  private void endHeader() {
    byte[] bytes = header.toByteArray();
    header.reset();
    String text =
        FormText.tryDecode(bytes, UTF_8)
            .orElseThrow(
                () ->
                    FormText.invalid(
                        "A header of a part of the form is not valid UTF-8. Encode the names of"
                            + " fields and files as UTF-8."));
    int colon = text.indexOf(':');
    if (colon < 0) {
      throw FormText.invalid(
          "A header of a part of the form has no colon. An empty line must precede the content.");
    }
    String name = text.substring(0, colon).strip();
    String value = text.substring(colon + 1).strip();
    if (ENCODING_HEADERS.contains(name.toLowerCase(Locale.ROOT))) {
      requireIdentity(name, value);
    } else if (name.equalsIgnoreCase("Content-Type")
        && value.regionMatches(true, 0, MULTIPART, 0, MULTIPART.length())) {
      multipartType = value;
    }
    if (name.equalsIgnoreCase("Content-Disposition") && disposition == null) {
      disposition = value;
    } else if (name.equalsIgnoreCase("Content-Type") && mediaType == null && !value.isEmpty()) {
      mediaType = value;
    }
  }

  private static void requireIdentity(String header, String encoding) {
    if (!IDENTITY_ENCODINGS.contains(encoding.replace("\"", "").toLowerCase(Locale.ROOT))) {
      throw FormText.invalid(
          "A part of the form has the unsupported header '"
              + header
              + ": "
              + encoding.substring(0, Math.min(encoding.length(), MAX_QUOTED_LENGTH))
              + "' (expected: 7bit, 8bit, binary or identity). Send the part's content without an"
              + " encoding, and remove the header.");
    }
  }

  /** Returns the start of the part, after the headers have ended. */
  BodyPart.Start toStart() {
    // The disposition type is irrelevant, and some clients omit it.
    HeaderValue value = HeaderValue.parse(";" + requireNonNullElse(disposition, ""));
    String name = parameter(value, "name");
    if (name == null) {
      throw FormText.invalid(
          "A part of the form has no name (expected: Content-Disposition: form-data; name=\"...\").");
    }
    String path = parameter(value, "filename");
    // Browsers upload a saved web page as a multipart/related file, which has no boundary
    // parameter.
    if (multipartType != null
        && (path == null
            || path.isEmpty()
            || HeaderValue.parse(multipartType).parameter("boundary") != null)) {
      throw FormText.invalid(
          "The part '"
              + name
              + "' of the form contains nested parts, which are not supported. Send each"
              + " file as a separate part with the same name (RFC 7578, section 4.3). With Netty's"
              + " HttpPostRequestEncoder, select EncoderMode.HTML5.");
    }
    emptyFileName = "".equals(path);
    return new BodyPart.Start(name, path == null ? null : baseName(path), mediaType);
  }

  /**
   * Returns the last segment of a path, which some clients send (RFC 7578, section 4.2). A dot
   * segment names a directory, so it becomes the empty name.
   */
  private static String baseName(String path) {
    String name = path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    return name.equals(".") || name.equals("..") ? "" : name;
  }

  /** Returns whether the started part may be a file input in which nothing is selected. */
  boolean hasEmptyFileName() {
    return emptyFileName;
  }

  /** Returns a parameter, and prefers its extended form (RFC 8187). */
  private static @Nullable String parameter(HeaderValue value, String name) {
    String plain = value.parameter(name);
    String extended = value.parameter(name + "*");
    if (extended == null) {
      return plain;
    }
    Optional<String> decoded = decodeExtended(extended);
    if (decoded.isPresent() && decoded.get().chars().noneMatch(c -> c < ' ')) {
      return decoded.get();
    }
    if (plain != null) {
      return plain;
    }
    throw FormText.invalid(
        "A part of the form has an invalid "
            + name
            + (decoded.isPresent()
                ? "*: it contains a control character (%00 to %1F). Remove that character."
                : "*: it cannot be decoded (expected: a supported charset, two apostrophes and"
                    + " percent-encoded bytes that are valid in that charset, as in"
                    + " UTF-8''%E2%82%AC.txt)."));
  }

  private static Optional<String> decodeExtended(String value) {
    String[] pieces = value.split("'", 3);
    if (pieces.length < 3) {
      return Optional.empty();
    }
    try {
      String escaped = new String(pieces[2].replace("+", "%2B").getBytes(UTF_8), ISO_8859_1);
      return FormText.tryDecode(
          URLDecoder.decode(escaped, ISO_8859_1).getBytes(ISO_8859_1), Charset.forName(pieces[0]));
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }
}
