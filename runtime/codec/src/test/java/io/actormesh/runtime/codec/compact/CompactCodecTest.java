package io.actormesh.runtime.codec.compact;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.CodecException.Problem;
import io.actormesh.runtime.codec.OperationCodec;
import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.Wire;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Year;
import java.time.YearMonth;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the specifics of the positional format. Other tests run with every codec. */
@SuppressWarnings({"ArrayRecordComponent", "SameNameButDifferent"})
class CompactCodecTest {

  private static final PayloadCodec COMPACT = Codecs.compact();

  private static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false, true);

  sealed interface Command {}

  record Text(String text) implements Command {}

  record Row(@Nullable String name, @Nullable Long id, @Nullable List<@Nullable String> tags) {
    Row {
      if (tags != null && tags.size() > 2) {
        throw new IllegalArgumentException("too many tags");
      }
    }
  }

  record Bulk(
      List<@Nullable Row> rows,
      Map<Integer, @Nullable String> names,
      byte[] bytes,
      long[] longs,
      float[] floats,
      boolean[] flags,
      String text)
      implements Command {}

  record Chain(@Nullable Chain next) implements Command {}

  record Amount(BigDecimal value) implements Command {}

  record Longs(long[] values) implements Command {}

  record Keys(Map<String, Integer> texts, Map<Character, Integer> letters, char[] chars)
      implements Command {}

  record Month(YearMonth value) implements Command {}

  record Names(List<String> names) implements Command {}

  record Wide(
      int a0,
      int a1,
      int a2,
      int a3,
      int a4,
      int a5,
      int a6,
      int a7,
      int a8,
      int a9,
      int b0,
      int b1,
      int b2,
      int b3,
      int b4,
      int b5,
      int b6,
      int b7,
      int b8,
      int b9,
      int c0,
      int c1,
      int c2,
      int c3,
      int c4,
      int c5,
      int c6,
      int c7,
      int c8,
      int c9,
      @Nullable String d0,
      @Nullable List<String> d1,
      @Nullable String d2,
      int d3)
      implements Command {}

  private static final ServiceContract<Command> CONTRACT = ServiceContract.of("a", Command.class);

  /** A protocol with the schema of {@link Second}, but other declarations. */
  interface First {
    sealed interface Command {}

    enum Size {
      SMALL,
      LARGE
    }

    sealed interface Payment permits Cash, Card {}

    record Cash() implements Payment {}

    record Card(String number) implements Payment {}

    record Pay(Size size, @Nullable Integer count, Payment payment, Optional<Optional<String>> note)
        implements Command {}
  }

  interface Second {
    sealed interface Command {}

    enum Size {
      LARGE,
      SMALL
    }

    sealed interface Payment permits Card, Cash {}

    record Card(String number) implements Payment {}

    record Cash() implements Payment {}

    record Pay(Optional<String> note, Payment payment, int count, Size size) implements Command {}
  }

  private static byte[] encode(PayloadCodec codec, Command message) {
    return Wire.request(codec, CONTRACT.operationOf(message), message);
  }

  private static Command copy(PayloadCodec codec, Command message) {
    return Wire.request(codec, CONTRACT.operationOf(message), encode(codec, message), null);
  }

  @Test
  void equalSchemasWithOtherDeclarationsGiveTheValuesOfCbor() {
    var first = ServiceContract.of("a", First.Command.class).operations().get(0);
    var second = ServiceContract.of("a", Second.Command.class).operations().get(0);
    assertThat(first.schema()).isEqualTo(second.schema());

    for (First.Pay sent :
        List.of(
            new First.Pay(First.Size.SMALL, 3, new First.Card("1"), Optional.of(Optional.of("a"))),
            new First.Pay(First.Size.LARGE, null, new First.Cash(), Optional.of(Optional.empty())),
            new First.Pay(First.Size.LARGE, 0, new First.Cash(), Optional.empty()))) {
      Second.Command received = send(COMPACT, first, second, sent);

      assertThat(received).isEqualTo(send(Codecs.cbor(), first, second, sent));
      assertThat(send(COMPACT, second, first, received))
          .isEqualTo(send(Codecs.cbor(), second, first, received));
    }
  }

  private static <A, B> B send(PayloadCodec codec, Operation<A> from, Operation<B> to, A message) {
    return Wire.request(codec, to, Wire.request(codec, from, message), null);
  }

  @Test
  void textOfAnyLengthAndMixtureOfScriptsIsPreserved() {
    SplittableRandom random = new SplittableRandom(1);
    for (int length : new int[] {0, 1, 47, 48, 255, 256, 257, 1024, 16_383, 16_385, 40_000}) {
      for (int widePercent : new int[] {0, 1, 49, 51, 100}) {
        Text text = new Text(text(random, length, widePercent));

        assertThat(copy(COMPACT, text)).as("%d, %d%%", length, widePercent).isEqualTo(text);
      }
    }
  }

  private static String text(SplittableRandom random, int length, int widePercent) {
    char[] chars = new char[length];
    for (int i = 0; i < length; i++) {
      boolean wide = random.nextInt(100) < widePercent;
      chars[i] = (char) (wide ? random.nextInt(0x100, 0x10000) : random.nextInt(0x100));
    }
    return new String(chars);
  }

  @Test
  void messagesThatSpanSeveralBuffersGiveTheValuesOfCbor() {
    for (int seed = 0; seed < 40; seed++) {
      Bulk bulk = bulk(new SplittableRandom(seed), 3000);

      Bulk compact = (Bulk) copy(COMPACT, bulk);

      assertThat(encode(Codecs.cbor(), compact))
          .as("seed %d", seed)
          .isEqualTo(encode(Codecs.cbor(), copy(Codecs.cbor(), bulk)));
      assertThat(compact.rows()).isEqualTo(bulk.rows());
    }
  }

  private static Bulk bulk(SplittableRandom random, int maxSize) {
    List<@Nullable Row> rows = new ArrayList<>();
    Map<Integer, @Nullable String> names = new LinkedHashMap<>();
    for (int i = random.nextInt(maxSize); i > 0; i--) {
      String name = random.nextInt(9) == 0 ? null : text(random, random.nextInt(60), 1);
      Long id = random.nextBoolean() ? null : Long.valueOf(random.nextLong() >> random.nextInt(64));
      List<@Nullable String> tags = random.nextBoolean() ? null : Arrays.asList(name, "tag");
      rows.add(random.nextInt(200) == 0 ? null : new Row(name, id, tags));
      names.put(i, name);
    }
    byte[] bytes = new byte[random.nextInt(15 * maxSize)];
    random.nextBytes(bytes);
    float[] floats = new float[random.nextInt(3 * maxSize)];
    boolean[] flags = new boolean[floats.length];
    for (int i = 0; i < floats.length; i++) {
      floats[i] = random.nextFloat();
      flags[i] = random.nextBoolean();
    }
    long[] longs = random.longs(random.nextInt(2 * maxSize)).toArray();
    return new Bulk(rows, names, bytes, longs, floats, flags, text(random, maxSize, 20));
  }

  @Test
  void unrolledRecordsHaveTheBytesValuesAndErrorsOfTheLoops() {
    Operation<Command> operation = CONTRACT.operation("bulk").orElseThrow();
    OperationCodec<Command> hot = COMPACT.of(operation);
    SplittableRandom random = new SplittableRandom(3);
    for (int i = 0; i < CompactRecord.UNROLL_AFTER; i++) {
      hot.encodeRequest(bulk(random, 4), HEAP, Wire.MAX_BYTES).release();
    }

    for (int i = 0; i < 2000; i++) {
      Bulk bulk = bulk(random, 8);
      byte[] bytes = encode(COMPACT, bulk);
      assertThat(ByteBufUtil.getBytes(hot.encodeRequest(bulk, HEAP, Wire.MAX_BYTES)))
          .isEqualTo(bytes);
      if (i % 2 == 0) {
        bytes[random.nextInt(1, bytes.length)] = (byte) random.nextInt();
      }
      assertThat(outcome(hot, bytes)).isEqualTo(outcome(COMPACT.of(operation), bytes));
    }
  }

  /** Returns the decoded message in a comparable form, or the error. */
  private static String outcome(OperationCodec<Command> codec, byte[] bytes) {
    try {
      Command decoded = codec.decodeRequest(Unpooled.wrappedBuffer(bytes), null);
      return HexFormat.of().formatHex(encode(COMPACT, decoded));
    } catch (CodecException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Test
  void mutatedMessagesAreDecodedOrRejected() {
    SplittableRandom random = new SplittableRandom(2);
    OperationCodec<Command> codec = COMPACT.of(CONTRACT.operation("bulk").orElseThrow());
    int rejected = 0;
    for (int i = 0; i < 5000; i++) {
      byte[] bytes = encode(COMPACT, bulk(random, i % 100 == 0 ? 2000 : 6));
      bytes[random.nextInt(1, bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(codec.decodeRequest(Unpooled.wrappedBuffer(bytes), null)).isNotNull();
      } catch (CodecException e) {
        assertThat(e.problem()).isEqualTo(Problem.NOT_READABLE);
        assertThat(e.getMessage()).doesNotContain("out of bounds");
        rejected++;
      }
    }
    assertThat(rejected).isBetween(1, 4999);
  }

  @ParameterizedTest
  @CsvSource({
    "text, ff008000, overlong varint",
    "text, ff00ffffffffffffffffff02, overlong varint",
    "text, ff00feffffff0f, a length exceeds the remaining input",
    "text, ff00030161 0520, invalid text",
    "text, ff0400, more fields than its schema",
    "text, ff03, invalid state",
    "longs, ff00020000000000000000, a length exceeds the remaining input",
    "amount, ff00 a29c01 0002, scale of at most 10000",
    "names, ff0080, invalid run of elements"
  })
  void rejectsMalformedInput(String operation, String hex, String problem) {
    byte[] bytes = HexFormat.of().parseHex(hex.replace(" ", ""));

    assertThatThrownBy(
            () -> Wire.request(COMPACT, CONTRACT.operation(operation).orElseThrow(), bytes, null))
        .isInstanceOf(CodecException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void recordWithMoreThanOneGroupOfFieldsIsPreserved() {
    Operation<Command> wide = CONTRACT.operation("wide").orElseThrow();
    @Nullable Object[] values = IntStream.range(0, 34).boxed().toArray();
    Arrays.fill(values, 30, 33, null);

    assertThat(copy(COMPACT, wide.create(values, null))).isEqualTo(wide.create(values, null));
  }

  @Test
  void hasTheNestingLimitOfCbor() {
    Chain deepest = new Chain(null);
    for (int depth = 1; depth < CborCodec.MAX_NESTING; depth++) {
      deepest = new Chain(deepest);
    }
    Chain tooDeep = new Chain(deepest);
    for (PayloadCodec codec : List.of(Codecs.cbor(), COMPACT)) {
      assertThat(encode(codec, copy(codec, deepest))).isEqualTo(encode(codec, deepest));
      assertThatThrownBy(() -> encode(codec, tooDeep)).hasMessageContaining("500");
    }

    assertThatThrownBy(() -> encode(COMPACT, tooDeep)).message().hasSizeLessThan(300).contains("…");

    byte[] endless = new byte[100_000];
    endless[0] = CompactCodec.MARKER;
    assertThatThrownBy(() -> Wire.request(COMPACT, CONTRACT.operationOf(tooDeep), endless, null))
        .hasMessageContaining("exceeds the limit of 500 levels");
  }

  @Test
  void readsTheDeepestValueOnASmallStack() throws Exception {
    Chain deepest = new Chain(null);
    for (int depth = 1; depth < CborCodec.MAX_NESTING; depth++) {
      deepest = new Chain(deepest);
    }
    byte[] bytes = encode(COMPACT, deepest);
    Operation<Command> operation = CONTRACT.operationOf(deepest);
    // A class whose initializer overflows the stack would stay unusable.
    var unused = copy(COMPACT, new Chain(new Chain(null)));
    FutureTask<Command> read =
        new FutureTask<>(() -> Wire.request(COMPACT, operation, bytes, null));

    new Thread(null, read, "small-stack", 160 * 1024).start();

    assertThat(encode(COMPACT, read.get(1, TimeUnit.MINUTES))).isEqualTo(bytes);
  }

  @Test
  void hasTheNumberLimitsOfCbor() {
    for (PayloadCodec codec : List.of(Codecs.cbor(), COMPACT)) {
      Amount largest = new Amount(new BigDecimal(BigInteger.ONE.shiftLeft(7990), 10_000));
      Amount tooLong = new Amount(new BigDecimal(BigInteger.ONE.shiftLeft(8010)));

      assertThat(copy(codec, largest)).isEqualTo(largest);
      assertThatThrownBy(() -> encode(codec, tooLong)).hasMessageContaining("limit of 1000 bytes");
      assertThatThrownBy(() -> encode(codec, new Amount(BigDecimal.valueOf(1, 10_001))))
          .hasMessageContaining("value: the scale 10001 is out of range");
    }
  }

  @Test
  void rejectsTheKeysAndCharactersThatCborCannotCarry() {
    for (PayloadCodec codec : List.of(Codecs.cbor(), COMPACT)) {
      for (Keys keys :
          List.of(
              new Keys(Map.of("\ud800", 1), Map.of(), new char[0]),
              new Keys(Map.of("\u00e4".repeat(25_001), 1), Map.of(), new char[0]),
              new Keys(Map.of(), Map.of('\ud800', 1), new char[0]),
              new Keys(Map.of(), Map.of(), new char[] {'\ud800', 'a'}))) {
        assertThatThrownBy(() -> copy(codec, keys)).isInstanceOf(CodecException.class);
      }
      Keys longest = new Keys(Map.of("\u00e4".repeat(25_000), 1), Map.of(), new char[0]);
      assertThat(((Keys) copy(codec, longest)).texts()).isEqualTo(longest.texts());
    }
  }

  @Test
  void everyCodecCarriesTheMonthsOfAllYears() {
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), COMPACT)) {
      for (int year : new int[] {Year.MIN_VALUE, -1, 0, 9999, 10_000, Year.MAX_VALUE}) {
        Month month = new Month(YearMonth.of(year, 1));
        assertThat(copy(codec, month)).isEqualTo(month);
      }
    }
  }

  @Test
  void everyValueThatFitsTheSizeLimitAsCborFits() {
    Longs zeros = new Longs(new long[10_000]);
    OperationCodec<Command> codec = COMPACT.of(CONTRACT.operationOf(zeros));
    int cborBytes = encode(Codecs.cbor(), zeros).length;
    assertThat(encode(COMPACT, zeros).length).isGreaterThan(cborBytes);

    ByteBuf payload = codec.encodeRequest(zeros, Wire.ALLOCATOR, cborBytes);
    try {
      assertThat(((Longs) codec.decodeRequest(payload, null)).values()).isEqualTo(zeros.values());
    } finally {
      payload.release();
    }
    assertThatThrownBy(() -> codec.encodeRequest(zeros, Wire.ALLOCATOR, cborBytes - 1))
        .isInstanceOfSatisfying(
            CodecException.class, e -> assertThat(e.problem()).isEqualTo(Problem.TOO_LARGE));
  }

  @Test
  void sendsTheElementsOfACollectionWhoseSizeChangesConcurrently() {
    List<String> growing =
        new AbstractList<>() {
          @Override
          public Iterator<String> iterator() {
            return List.of("a", "b").iterator();
          }

          @Override
          public String get(int index) {
            return "a";
          }

          @Override
          public int size() {
            return 1;
          }
        };

    assertThat(copy(COMPACT, new Names(growing))).isEqualTo(new Names(List.of("a", "b")));
  }
}
