package io.actormesh.runtime.ingress.route;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.MediaTypes;

/** Parses the media types of responses, which may come from a client's upload. */
public final class MediaTypeText {
  private static final int MAX_LENGTH = 255;

  /**
   * A media type with any parameters. Browsers read a comma as the start of another type, which
   * would then replace the one that a route has accepted, so no slash may follow a comma.
   */
  private static final Pattern WITH_PARAMETERS =
      Pattern.compile("([\\w!#$&^.+-]+)/([\\w!#$&^.+-]+ *;(?!.*,.*/)[ -~]*)");

  private MediaTypeText() {}

  /**
   * Returns a content type that also keeps parameters that Pekko rejects, such as the unquoted list
   * in {@code video/webm;codecs=vp8,opus}, or empty if the text is not a media type.
   */
  public static Optional<ContentType> parseLeniently(String text) {
    Optional<ContentType> strict = parse(text);
    if (strict.isPresent() || text.length() > MAX_LENGTH) {
      return strict;
    }
    Matcher type = WITH_PARAMETERS.matcher(text.strip());
    // Pekko writes the subtype of a custom type verbatim, but has no custom multipart types.
    return type.matches() && !type.group(1).equalsIgnoreCase("multipart")
        ? Optional.of(
            ContentTypes.create(
                MediaTypes.customBinary(
                    type.group(1).toLowerCase(Locale.ROOT), type.group(2), false)))
        : Optional.empty();
  }

  /** Returns the content type, or empty if the text is invalid or has a wildcard. */
  public static Optional<ContentType> parse(String text) {
    if (text.length() > MAX_LENGTH
        || !text.chars().allMatch(c -> c >= ' ' && c <= '~' && c != '*')) {
      return Optional.empty();
    }
    var parsed = org.apache.pekko.http.scaladsl.model.ContentType.parse(text);
    return parsed.isLeft() ? Optional.empty() : Optional.of((ContentType) parsed.toOption().get());
  }
}
