package io.actormesh.runtime.ingress.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.ingress.RawHttp2;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.jspecify.annotations.Nullable;

class FrameScannerTest {

  private static final int MAX_BLOCK = 500;

  private final AtomicLong now = new AtomicLong();
  private final FrameBudget budget = new FrameBudget(100, now::get);

  @Property(tries = 500, seed = "1")
  void resultIsIndependentOfChunkBoundaries(
      @ForAll("frames") List<byte[]> frames,
      @ForAll @Size(max = 10) List<@IntRange(max = 3000) Integer> splitOffsets) {
    byte[] bytes = connection(frames.toArray(byte[][]::new));
    int[] ends = splitOffsets.stream().mapToInt(Integer::intValue).sorted().toArray();

    FrameScanner whole = newScanner();
    FrameFault expected = whole.read(ByteBuffer.wrap(bytes));
    FrameScanner chunked = newScanner();

    assertThat(read(chunked, bytes, ends)).isEqualTo(expected);
    if (expected == null) {
      assertThat(chunked.lastStream()).isEqualTo(whole.lastStream());
    }
  }

  @Example
  void budgetRefillsOverTimeAndWithResponseBytes() {
    assertThat(budget.tryConsume(100)).isTrue();
    assertThat(budget.tryConsume(1)).isFalse();

    now.addAndGet(1_000_000_000L);
    assertThat(budget.tryConsume(9)).isTrue();
    assertThat(budget.tryConsume(1)).isFalse();

    budget.credit(16 * 1024);
    assertThat(budget.tryConsume(19)).isTrue();
    assertThat(budget.tryConsume(1)).isFalse();

    now.addAndGet(3_600_000_000_000L);
    assertThat(budget.tryConsume(100)).isTrue();
    assertThat(budget.tryConsume(1)).isFalse();
  }

  @Example
  void headerBlockMayContinueUpToLimit() {
    byte[] headers = RawHttp2.bytes(RawHttp2.HEADERS, 0, 1, new byte[MAX_BLOCK - 1]);
    byte[] continuation =
        RawHttp2.bytes(RawHttp2.CONTINUATION, RawHttp2.END_HEADERS, 1, new byte[1]);
    byte[] oversizedContinuation =
        RawHttp2.bytes(RawHttp2.CONTINUATION, RawHttp2.END_HEADERS, 1, new byte[2]);

    assertThat(
            newScanner()
                .read(ByteBuffer.wrap(connection(headers, continuation, headers, continuation))))
        .isNull();
    assertThat(newScanner().read(ByteBuffer.wrap(connection(headers, oversizedContinuation))))
        .isEqualTo(FrameFault.HEADER_BLOCK);
  }

  @Provide
  Arbitrary<List<byte[]>> frames() {
    Arbitrary<Integer> types =
        Arbitraries.frequency(
            // Favor the frame types that are usually valid, so that few sequences fail at their
            // first frame.
            Tuple.of(10, RawHttp2.HEADERS),
            Tuple.of(10, RawHttp2.DATA),
            Tuple.of(4, RawHttp2.PING),
            Tuple.of(1, RawHttp2.CONTINUATION),
            Tuple.of(1, RawHttp2.WINDOW_UPDATE),
            Tuple.of(1, RawHttp2.RESET));
    Arbitrary<Integer> flags = Arbitraries.of(RawHttp2.END_HEADERS, RawHttp2.END_HEADERS | 1, 8, 0);
    Arbitrary<Integer> streams = Arbitraries.of(1, 3, 5, 7, 9);
    Arbitrary<Integer> sizes = Arbitraries.of(0, 3, 4, 8, 100, 400);
    return Combinators.combine(types, flags, streams, sizes)
        .as((type, flag, stream, size) -> RawHttp2.bytes(type, flag, stream, new byte[size]))
        .list()
        .ofMaxSize(15);
  }

  private FrameScanner newScanner() {
    return new FrameScanner(new FrameBudget(20, now::get), MAX_BLOCK);
  }

  private static byte[] connection(byte[]... frames) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.writeBytes(RawHttp2.PREFACE);
    for (byte[] frame : frames) {
      bytes.writeBytes(frame);
    }
    return bytes.toByteArray();
  }

  private static @Nullable FrameFault read(FrameScanner scanner, byte[] bytes, int[] ends) {
    int start = 0;
    for (int end : ends) {
      int to = Math.min(Math.max(start, end), bytes.length);
      FrameFault fault = scanner.read(ByteBuffer.wrap(Arrays.copyOfRange(bytes, start, to)));
      if (fault != null) {
        return fault;
      }
      start = to;
    }
    return scanner.read(ByteBuffer.wrap(Arrays.copyOfRange(bytes, start, bytes.length)));
  }
}
