package io.actormesh.runtime.ingress.connection;

import java.util.Locale;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.jspecify.annotations.Nullable;

/**
 * Gives a compressed response its own strong entity tag (RFC 9110, section 8.8.3.3), and restores
 * the original tag when a client returns it. A weak tag would fail every {@code If-Match}.
 */
public final class CompressedTags {
  private static final String MARK = "-mesh-gzip";

  /** If-Range is absent, because a range of the plain bytes must not complete a compressed copy. */
  private static final Set<String> PRECONDITIONS = Set.of("if-match", "if-none-match");

  private CompressedTags() {}

  /** Returns whether a request header contains a tag of a compressed response. */
  public static boolean isReturned(CharSequence header, CharSequence value) {
    return header.length() > 3
        && header.charAt(2) == '-'
        && value.toString().contains(MARK)
        && PRECONDITIONS.contains(header.toString().toLowerCase(Locale.ROOT));
  }

  public static String restore(String tags) {
    return tags.replace(MARK, "");
  }

  /** Returns the tag of the compressed form. A weak tag already covers both forms. */
  public static String mark(String tag) {
    if (tag.startsWith("W/") || tag.contains(MARK)) {
      return tag;
    }
    return tag.endsWith("\"") ? tag.substring(0, tag.length() - 1) + MARK + '"' : tag + MARK;
  }

  /** Gives a 304 response the tag of the client's copy, which a cache needs to select that copy. */
  public static HttpResponse markIfReturned(HttpResponse notModified, @Nullable String returned) {
    return notModified
        .getHeader("ETag")
        .map(header -> mark(header.value()))
        .filter(tag -> returned != null && returned.contains(tag))
        .map(tag -> notModified.removeHeader("ETag").addHeader(RawHeader.create("ETag", tag)))
        .orElse(notModified);
  }
}
