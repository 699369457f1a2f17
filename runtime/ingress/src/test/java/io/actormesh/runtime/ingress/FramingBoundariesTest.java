package io.actormesh.runtime.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.http.FramingScanner;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Tests that {@link FramingScanner} finds the boundaries between pipelined requests. The bodies
 * contain bytes that would be invalid in headers, and only the last request is malformed. The
 * scanner can stop exactly at the start of that request only if it has found the end of every
 * preceding request.
 */
class FramingBoundariesTest {

  @Property(tries = 1500, seed = "1")
  void scannerStopsAtStartOfMalformedRequest(
      @ForAll("requests") List<String> requests,
      @ForAll("faultyHeads") String faulty,
      @ForAll @Size(max = 12) List<@IntRange(min = 1, max = 600) Integer> splitOffsets) {
    String valid = String.join("", requests);
    FramingScanner scanner = new FramingScanner();

    int acceptedBytes = scanInChunks(scanner, valid + faulty, new TreeSet<>(splitOffsets));

    assertThat(scanner.fault()).isNotNull();
    assertThat(scanner.inBody()).isFalse();
    assertThat(acceptedBytes).isEqualTo(valid.length());
  }

  @Property(tries = 500, seed = "1")
  void validRequestsAreForwardedCompletely(
      @ForAll("requests") List<String> requests,
      @ForAll @Size(max = 12) List<@IntRange(min = 1, max = 600) Integer> splitOffsets) {
    String valid = String.join("", requests);
    FramingScanner scanner = new FramingScanner();

    assertThat(scanInChunks(scanner, valid, new TreeSet<>(splitOffsets))).isEqualTo(valid.length());
    assertThat(scanner.fault()).isNull();
  }

  /**
   * Scans the text in chunks that end at the given offsets, and returns the number of leading bytes
   * that the scanner forwarded.
   */
  private static int scanInChunks(
      FramingScanner scanner, String text, NavigableSet<Integer> splitOffsets) {
    byte[] all = text.getBytes(StandardCharsets.ISO_8859_1);
    splitOffsets.add(all.length);
    int forwarded = 0;
    int from = 0;
    for (int offset : splitOffsets.headSet(all.length, true)) {
      int acceptedBytes = scanner.scan(ByteBuffer.wrap(all, from, offset - from).slice());
      forwarded = acceptedBytes > 0 ? from + acceptedBytes : forwarded;
      if (scanner.fault() != null) {
        return forwarded;
      }
      from = offset;
    }
    return forwarded;
  }

  @Provide
  Arbitrary<List<String>> requests() {
    Arbitrary<String> bare = Arbitraries.of("GET / HTTP/1.1\r\n", "GET / HTTP/1.0\r\n", "X y\r\n");
    return Arbitraries.oneOf(
            headers().map(headers -> "GET /a?b=c HTTP/1.1\r\n" + headers + "\r\n"),
            Combinators.combine(bare, headers()).as((line, headers) -> line + headers + "\r\n"),
            Combinators.combine(headers(), headers(), body())
                .as(FramingBoundariesTest::fixedLengthRequest),
            Combinators.combine(headers(), chunks(), headers())
                .as(FramingBoundariesTest::chunkedRequest))
        .list()
        .ofMaxSize(6);
  }

  @Provide
  Arbitrary<String> faultyHeads() {
    return Arbitraries.of(
        "GET / HTTP/1.1\nHost: a\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\r\n b\r\n\r\n",
        "GET / HTTP/1.1\r\nHost: a\rb\r\n\r\n",
        "PUT / HTTP/1.1\r\nContent-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n",
        "PUT / HTTP/1.0\r\ntransfer-encoding: chunked\r\n\r\n",
        "PUT / HTTP/1.1\r\nContent-Length: 1\r\ncontent-length: 1\r\n\r\n",
        "PUT / HTTP/1.1\r\nContent-Length: 1" + " ".repeat(70) + "2\r\n\r\n",
        "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked" + " ".repeat(70) + ", x\r\n\r\n");
  }

  private static String fixedLengthRequest(String before, String after, String body) {
    return "POST / HTTP/1.1\r\n"
        + before
        + ("CONTENT-length: \t" + body.length() + " \r\n")
        + after
        + "\r\n"
        + body;
  }

  private static String chunkedRequest(String headers, List<String> chunks, String trailers) {
    return "PUT / HTTP/1.1\r\nTransfer-Encoding: Chunked\r\n"
        + headers
        + "\r\n"
        + String.join("", chunks)
        + "00\r\n"
        + trailers
        + "\r\n";
  }

  private static Arbitrary<String> headers() {
    return Arbitraries.of(
            "Host: a\r\n",
            "Upgrade: h2c\r\n",
            "Expect: 100-continue\r\n",
            "Content-Lengthy: 7\r\n",
            "Transfer: chunked\r\n",
            "C:\r\n",
            "X-Long: " + "z".repeat(90) + "\r\n")
        .list()
        .ofMaxSize(4)
        .map(lines -> String.join("", lines));
  }

  private static Arbitrary<List<String>> chunks() {
    Arbitrary<String> extension = Arbitraries.of("", ";a", ";a=b;c=\"d\"");
    return Combinators.combine(body().filter(text -> !text.isEmpty()), extension)
        .as(
            (text, chunkExtension) ->
                Integer.toHexString(text.length()) + chunkExtension + "\r\n" + text + "\r\n")
        .list()
        .ofMaxSize(4);
  }

  private static Arbitrary<String> body() {
    return Arbitraries.of(
            "\n",
            "\r",
            "\r\n",
            "0\r\n\r\n",
            "GET / HTTP/1.1\nA: b\r\n c\r\n\r\n",
            "\0",
            "a",
            "\u00ff")
        .list()
        .ofMaxSize(5)
        .map(parts -> String.join("", parts));
  }
}
