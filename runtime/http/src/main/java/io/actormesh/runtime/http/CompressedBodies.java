package io.actormesh.runtime.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;

/** Decompresses HTTP request bodies. */
public final class CompressedBodies {

  /** The supported content codings, as listed in error messages. */
  public static final String SUPPORTED_CODINGS = "gzip or deflate";

  private static final Set<String> GZIP = Set.of("gzip", "x-gzip");
  private static final String DEFLATE = "deflate";

  private CompressedBodies() {}

  /** Returns whether the given {@code Content-Encoding} is supported. */
  public static boolean isSupported(String coding) {
    String lower = coding.toLowerCase(Locale.ROOT);
    return GZIP.contains(lower) || lower.equals(DEFLATE);
  }

  /**
   * Decompresses a body.
   *
   * @param maxBytes the maximum number of decompressed bytes to read, which protects against
   *     decompression bombs
   * @throws IOException if the body is truncated or is not valid for the given coding
   */
  public static byte[] decompress(String coding, byte[] compressed, int maxBytes)
      throws IOException {
    InputStream bytes = new ByteArrayInputStream(compressed);
    try (InputStream decompressed =
        coding.equalsIgnoreCase(DEFLATE)
            ? new InflaterInputStream(bytes)
            : new GZIPInputStream(bytes)) {
      return decompressed.readNBytes(maxBytes);
    }
  }
}
