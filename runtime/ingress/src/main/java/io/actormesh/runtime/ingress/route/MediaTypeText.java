package io.actormesh.runtime.ingress.route;

import java.util.Optional;
import org.apache.pekko.http.javadsl.model.ContentType;

/** Parses the media types of responses, which may come from a client's upload. */
public final class MediaTypeText {
  private static final int MAX_LENGTH = 255;

  private MediaTypeText() {}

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
