package io.actormesh.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.actormesh.runtime.codec.Shop.Command;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.test.RandomValues;
import io.actormesh.test.Tier;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that malformed input causes no exception other than {@link CodecException}. */
@SuppressWarnings("NullAway") // The tests pass null as the reply reference.
class HostileInputTest {
  private static final int MUTATIONS = Tier.seeds(20_000);
  private static final long SEED = 20_240_917L;
  private static final long MAX_ALLOCATED_BYTES_PER_MESSAGE = 8L << 20;

  private final SplittableRandom random = new SplittableRandom(SEED);

  static Stream<PayloadCodec> codecs() {
    return Stream.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact());
  }

  @ParameterizedTest
  @MethodSource("codecs")
  @Tag("extended")
  void mutatedMessagesAreDecodedOrRejectedWithBoundedAllocation(PayloadCodec codec) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    byte[][] seeds = seeds(codec);
    int rejected = 0;
    for (int i = 0; i < MUTATIONS; i++) {
      int operationIndex = i % seeds.length;
      byte[] bytes = mutate(seeds[operationIndex]);
      long before = threads.getCurrentThreadAllocatedBytes();
      rejected += tryDecode(codec, Shop.CONTRACT.operations().get(operationIndex), bytes) ? 0 : 1;
      long allocated = threads.getCurrentThreadAllocatedBytes() - before;
      assertThat(allocated)
          .as("mutation %s of seed %s", i, SEED)
          .isLessThan(MAX_ALLOCATED_BYTES_PER_MESSAGE);
    }
    assertThat(rejected).isBetween(1, MUTATIONS - 1);
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void rejectsRandomBytes(PayloadCodec codec) {
    Operation<Command> order = Shop.operation(Shop.Order.class);
    // A few byte sequences are valid, such as an empty CBOR map, but the fixed seed generates none
    // of them.
    for (int i = 0; i < 2000; i++) {
      byte[] bytes = new byte[1 + random.nextInt(200)];
      random.nextBytes(bytes);
      assertThat(tryDecode(codec, order, bytes)).as("input %s of seed %s", i, SEED).isFalse();
    }
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void rejectsTruncatedMessageAndTrailingByte(PayloadCodec codec) {
    Operation<Command> order = Shop.operation(Shop.Order.class);
    byte[] whole = seeds(codec)[Shop.CONTRACT.operations().indexOf(order)];
    for (int length = 0; length < whole.length; length++) {
      assertThat(tryDecode(codec, order, Arrays.copyOf(whole, length)))
          .as("length %s", length)
          .isFalse();
    }
    assertThat(tryDecode(codec, order, Arrays.copyOf(whole, whole.length + 1))).isFalse();
  }

  @ParameterizedTest
  @MethodSource("codecs")
  void encodingRejectsExcessiveNesting(PayloadCodec codec) {
    Operation<Command> evaluate = Shop.operation(Shop.Evaluate.class);
    Shop.Expression deep = new Shop.Literal(1);
    for (int i = 0; i < 5000; i++) {
      deep = new Shop.Sum(deep, new Shop.Literal(i));
    }
    Command message = new Shop.Evaluate(deep, null);
    assertThatThrownBy(() -> Wire.request(codec, evaluate, message))
        .isInstanceOfSatisfying(
            CodecException.class,
            thrown ->
                assertThat(thrown.problem()).isEqualTo(CodecException.Problem.NOT_SERIALIZABLE));
  }

  /** Returns true if the bytes are decoded, or false if they are rejected as unreadable. */
  private static boolean tryDecode(PayloadCodec codec, Operation<Command> operation, byte[] bytes) {
    try {
      return Wire.request(codec, operation, bytes, null) != null;
    } catch (CodecException e) {
      assertThat(e.problem()).isEqualTo(CodecException.Problem.NOT_READABLE);
      return false;
    }
  }

  private byte[][] seeds(PayloadCodec codec) {
    return Shop.CONTRACT.operations().stream()
        .map(
            operation -> {
              RandomValues values = new RandomValues(random.split(), false);
              Command message = operation.create(values.fields(operation.message()), null);
              return Wire.request(codec, operation, message);
            })
        .toArray(byte[][]::new);
  }

  private byte[] mutate(byte[] seed) {
    byte[] bytes = seed.clone();
    int changes = 1 + random.nextInt(4);
    for (int i = 0; i < changes && bytes.length > 0; i++) {
      int position = random.nextInt(bytes.length);
      switch (random.nextInt(5)) {
        case 0 -> bytes[position] ^= (byte) (1 << random.nextInt(8));
        case 1 -> bytes[position] = (byte) random.nextInt();
        case 2 -> Arrays.fill(bytes, position, Math.min(bytes.length, position + 5), (byte) 0xff);
        case 3 -> bytes = Arrays.copyOf(bytes, position);
        default -> bytes = appendPrefix(bytes, position);
      }
    }
    return bytes;
  }

  private static byte[] appendPrefix(byte[] bytes, int position) {
    byte[] longer = Arrays.copyOf(bytes, bytes.length + position);
    System.arraycopy(bytes, 0, longer, bytes.length, position);
    return longer;
  }
}
