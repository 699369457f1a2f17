package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Currency;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts types that have a standardized text form: URIs (RFC 3986), currencies (ISO 4217) and
 * locales (BCP 47). Errors include a reason, because invalid text often looks plausible. Validation
 * uses only data that is built into the JVM.
 */
final class StandardText {
  /**
   * The maximum length of a language tag, which exceeds any real tag with all its extensions. A
   * limit is needed because the JVM caches the subtags that it parses.
   */
  private static final int MAX_TAG_LENGTH = 255;

  /**
   * The two-letter language codes. The JVM's list lacks Serbo-Croatian, which occurs in legacy
   * data.
   */
  private static final Set<String> LANGUAGES =
      Stream.concat(Stream.of(Locale.getISOLanguages()), Stream.of("sh"))
          .collect(Collectors.toUnmodifiableSet());

  private static final int CODE_LENGTH = 2;
  private static final int MAX_LANGUAGE_LENGTH = 3;

  private StandardText() {}

  static Object uri(String text) {
    try {
      return new URI(text);
    } catch (URISyntaxException malformed) {
      // The exception's message is not used because it repeats the input.
      String position =
          malformed.getIndex() < 0 ? "" : " at character " + (malformed.getIndex() + 1);
      throw new InvalidTextException(malformed.getReason() + position);
    }
  }

  static Object currency(String text) {
    try {
      return Currency.getInstance(text);
    } catch (IllegalArgumentException unknown) {
      throw new InvalidTextException(
          FieldProblem.quote(text) + " is not a known ISO 4217 currency code");
    }
  }

  static Object locale(String text) {
    if (text.isEmpty() || text.length() > MAX_TAG_LENGTH) {
      throw new InvalidTextException(
          "a language tag must have 1 to " + MAX_TAG_LENGTH + " characters");
    }
    try {
      Locale locale = new Locale.Builder().setLanguageTag(text).build();
      if (!isLanguage(locale.getLanguage())) {
        throw new InvalidTextException(
            FieldProblem.quote(locale.getLanguage()) + " is not an ISO 639 language code");
      }
      return locale;
    } catch (IllformedLocaleException malformed) {
      throw new InvalidTextException(
          FieldProblem.quote(text) + " is not a valid BCP 47 language tag");
    }
  }

  /**
   * Returns the language tag of a locale. The result of {@code Locale.toString()} is not used
   * because it cannot be parsed.
   */
  static String of(Locale locale) {
    String tag = locale.toLanguageTag();
    if (!locale.equals(locale(tag))) {
      // The tag would be decoded as a different locale, so two distinct map keys could collide.
      throw new InvalidTextException(
          FieldProblem.quote(locale.toString())
              + " has no exact language tag; the closest tag is "
              + tag);
    }
    return tag;
  }

  /**
   * Returns whether the language code is acceptable. Two-letter codes are checked against the ISO
   * 639 list. Three-letter codes are too numerous to list, so only their length is checked.
   */
  private static boolean isLanguage(String code) {
    return code.length() == CODE_LENGTH
        ? LANGUAGES.contains(code)
        : code.length() <= MAX_LANGUAGE_LENGTH;
  }

  /**
   * Thrown when text is invalid for its type. The message is appended to the description of the
   * expected value.
   */
  static final class InvalidTextException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidTextException(String reason) {
      super(reason, null, false, false);
    }
  }
}
