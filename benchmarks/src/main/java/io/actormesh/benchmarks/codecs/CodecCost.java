package io.actormesh.benchmarks.codecs;

import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** Measures the time to encode and decode a reply. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 4, time = 1)
@Fork(2)
public class CodecCost {

  private static final int MAX_BYTES = 16 * 1024 * 1024;

  /** The name of the codec. */
  @Param({"cbor", "kryo"})
  public String codec = "";

  /** The number of lines in the order. */
  @Param({"1", "20", "1000"})
  public int lines;

  private Orders.Order order = Orders.order(0);
  private OperationCodec<Orders.Command> reply = codec("cbor");
  private ByteBuf encoded = write();

  static OperationCodec<Orders.Command> codec(String name) {
    return Codecs.named(name).of(Orders.CONTRACT.operation("find").orElseThrow());
  }

  /** Returns the encoded size of a reply in bytes. */
  static int size(String codec, int lines) {
    ByteBuf bytes =
        codec(codec).encodeReply(Orders.order(lines), PooledByteBufAllocator.DEFAULT, MAX_BYTES);
    try {
      return bytes.readableBytes();
    } finally {
      bytes.release();
    }
  }

  /** Creates the codec and the order. */
  @Setup
  public void prepare() {
    encoded.release();
    order = Orders.order(lines);
    reply = codec(codec);
    encoded = write();
  }

  /** Releases the buffer. */
  @TearDown
  public void tearDown() {
    encoded.release();
  }

  private ByteBuf write() {
    return reply.encodeReply(order, PooledByteBufAllocator.DEFAULT, MAX_BYTES);
  }

  /** Encodes a reply, as the serving node does. */
  @Benchmark
  public int writing() {
    ByteBuf bytes = write();
    int size = bytes.readableBytes();
    bytes.release();
    return size;
  }

  /** Decodes a reply, as the calling node does. */
  @Benchmark
  public Object reading() {
    return reply.decodeReply(encoded.duplicate());
  }
}
