package io.actormesh.runtime.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decodes and validates the text of a policy settings file. */
final class SettingsDocument {

  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern COMMENT = Pattern.compile("(#|//).*");

  private SettingsDocument() {}

  /**
   * Decodes a file as UTF-8, without a byte order mark and with LF as its line ending. A byte order
   * mark would defeat the checks of this class, and HOCON does not end a comment at a bare CR.
   *
   * @throws IllegalArgumentException if the content is not valid UTF-8
   */
  static String decode(byte[] content) {
    try {
      String text = UTF_8.newDecoder().decode(ByteBuffer.wrap(content)).toString();
      return text.replaceFirst("^\uFEFF", "").replaceAll("\r\n?", "\n");
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException(
          "The settings are not valid UTF-8 text. Save the file as UTF-8.", e);
    }
  }

  /**
   * Rejects a JSON document that contains a duplicate key. HOCON documents are not checked, because
   * repeating a key is the standard way to override a value in HOCON.
   *
   * @throws IllegalArgumentException if the JSON document contains a duplicate key
   */
  static void requireUniqueJsonKeys(String settings) {
    if (jsonError(settings, false).isEmpty()) {
      jsonError(settings, true)
          .ifPresent(
              duplicate -> {
                throw new IllegalArgumentException(duplicate + ". Keep one of the values.");
              });
    }
  }

  private static Optional<String> jsonError(String text, boolean detectDuplicates) {
    try (JsonParser parser = JSON.createParser(text)) {
      parser.configure(JsonParser.Feature.STRICT_DUPLICATE_DETECTION, detectDuplicates);
      parser.nextToken();
      parser.skipChildren();
      return Optional.empty();
    } catch (JsonProcessingException e) {
      JsonLocation location = e.getLocation();
      String line = location == null ? "" : "line " + location.getLineNr() + ": ";
      return Optional.of(line + e.getOriginalMessage());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns whether the text contains only comments and whitespace. An empty object, {@code {}},
   * counts as content.
   */
  static boolean isEmpty(String settings) {
    return COMMENT.matcher(settings).replaceAll("").isBlank();
  }
}
