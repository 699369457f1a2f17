package io.actormesh.runtime.ingress.stream;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import io.actormesh.runtime.ingress.problem.ProblemDetails;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.jspecify.annotations.Nullable;

/**
 * Selects the media type of a streamed response from the client's {@code Accept} header. The
 * highest quality value wins. Ties are broken first by specificity, then by the order in the
 * header, and finally by the order of {@link StreamMedia}.
 */
public final class ContentNegotiation {

  private static final Pattern QUALITY =
      Pattern.compile("(?i)\\s*q\\s*=\\s*(?<q>[01](\\.\\d*)?)\\s*");

  private ContentNegotiation() {}

  /** A media range of the {@code Accept} header, with its quality value. */
  private record Range(String mainType, String subType, double quality) {

    /**
     * Returns 2 for an exact match, 1 for a subtype wildcard, 0 for a full wildcard, and -1 if this
     * range does not match the media type.
     */
    int specificity(StreamMedia media) {
      if (mainType.equals("*")) {
        return 0;
      }
      if (!mainType.equals(media.mainType())) {
        return -1;
      }
      if (subType.equals("*")) {
        return 1;
      }
      return subType.equals(media.subType()) ? 2 : -1;
    }
  }

  /**
   * Returns the best media type, or NDJSON if the request has no valid media range.
   *
   * @throws InvalidRequestException if the client accepts none of the streaming media types
   */
  public static StreamMedia choose(Iterable<HttpHeader> headers) {
    List<Range> ranges = parseRanges(headers);
    if (ranges.isEmpty()) {
      return StreamMedia.NDJSON;
    }
    StreamMedia best = null;
    double bestRank = 0;
    for (StreamMedia media : StreamMedia.values()) {
      double rank = rank(media, ranges);
      if (rank > bestRank) {
        best = media;
        bestRank = rank;
      }
    }
    if (best == null) {
      throw new InvalidRequestException(
          ProblemDetails.of(
              FailureCode.NOT_ACCEPTABLE,
              "The Accept header does not allow any of the supported streaming media types."));
    }
    return best;
  }

  /**
   * Returns the quality value of the most specific matching range, plus a small tie-breaker that
   * favors more specific ranges and ranges that appear earlier in the header.
   */
  private static double rank(StreamMedia media, List<Range> ranges) {
    @Nullable Range bestMatch = null;
    int specificity = -1;
    for (Range range : ranges) {
      if (range.specificity(media) > specificity) {
        specificity = range.specificity(media);
        bestMatch = range;
      }
    }
    if (bestMatch == null || bestMatch.quality() == 0) {
      return 0;
    }
    // Quality values have at most three decimal places, so the tie-breakers cannot outweigh them.
    // The position matters because generated clients put the type that they can parse at the start
    // of the header.
    double position = specificity == 2 ? Math.min(99, ranges.indexOf(bestMatch)) : 0;
    return bestMatch.quality() + specificity / 10_000.0 - position / 10_000_000;
  }

  private static List<Range> parseRanges(Iterable<HttpHeader> headers) {
    List<Range> ranges = new ArrayList<>();
    for (HttpHeader header : headers) {
      if (header.lowercaseName().equals("accept")) {
        for (String text : header.value().split(",", -1)) {
          parseRange(text).ifPresent(ranges::add);
        }
      }
    }
    return ranges;
  }

  /** Parses a media range. Returns an empty value for a malformed range, which is ignored. */
  private static Optional<Range> parseRange(String text) {
    String[] parts = text.split(";", -1);
    String[] types = parts[0].trim().toLowerCase(Locale.ROOT).split("/", -1);
    if (types.length != 2) {
      return Optional.empty();
    }
    double quality = 1;
    for (int i = 1; i < parts.length; i++) {
      Matcher matcher = QUALITY.matcher(parts[i]);
      if (matcher.matches()) {
        quality = Math.min(1, Double.parseDouble(matcher.group("q")));
      }
    }
    return Optional.of(new Range(types[0], types[1], quality));
  }
}
