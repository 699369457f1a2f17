package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.Shop.Command;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.netty.buffer.Unpooled;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.Done;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway") // The tests pass null as the reply reference.
class StreamElementsTest {
  private static final Operation<Command> FOLLOW = Shop.operation(Shop.Follow.class);
  private static final Operation<Command> TICKS = Shop.operation(Shop.Ticks.class);
  private static final Operation<Command> SMALL = Shop.operation(Shop.Small.class);

  private final JsonMessages json = new JsonMessages();

  @Test
  void streamIsNotEncodedAndIsInjectedOnDecoding() {
    var lines = Source.from(List.of(new Shop.Line("tea", 1, BigDecimal.ONE)));
    var other = Source.<Shop.Line>empty();
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      var bytes =
          codec
              .of(FOLLOW)
              .encodeRequest(
                  new Shop.Follow("a", lines, true, null), Wire.ALLOCATOR, Wire.MAX_BYTES);
      try {
        assertThat(codec.of(FOLLOW).decodeRequest(bytes, null, other))
            .isEqualTo(new Shop.Follow("a", other, true, null));
      } finally {
        bytes.release();
      }
    }
  }

  @Test
  void rejectsInvalidElementsAndOperationsWithoutStream() {
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      ElementCodec elements = codec.of(FOLLOW).argumentElements();
      assertThatThrownBy(() -> elements.encode("not a Line", Wire.ALLOCATOR, Wire.MAX_BYTES))
          .isInstanceOfSatisfying(
              CodecException.class,
              thrown ->
                  assertThat(thrown.problem()).isEqualTo(CodecException.Problem.NOT_SERIALIZABLE));
      assertThatThrownBy(
              () -> elements.encode(new Shop.Line("x".repeat(99), 1, null), Wire.ALLOCATOR, 50))
          .isInstanceOf(CodecException.class);
      assertThatThrownBy(
              () -> codec.of(SMALL).replyElements().encode(1, Wire.ALLOCATOR, Wire.MAX_BYTES))
          .hasMessageContaining("does not reply with a stream");
      assertThatThrownBy(
              () -> codec.of(SMALL).argumentElements().decode(Unpooled.buffer().writeByte(1)))
          .hasMessageContaining("no streamed argument");
    }
  }

  @Test
  void doneAndOptionalElementsRoundTrip() {
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      ElementCodec done = codec.of(TICKS).replyElements();
      assertThat(Wire.roundTripElement(done, Done.getInstance())).isEqualTo(Done.getInstance());
      ElementCodec maybe = codec.of(TICKS).argumentElements();
      assertThat(Wire.roundTripElement(maybe, Optional.empty())).isEqualTo(Optional.empty());
      assertThat(Wire.roundTripElement(maybe, Optional.of(7))).isEqualTo(Optional.of(7));
    }
  }

  @Test
  void elementsAreWrittenAndReadAsStrictJson() {
    assertThat(json.writeElement(FOLLOW, new Shop.Cash()))
        .asString(UTF_8)
        .isEqualTo("{\"cash\":{}}");
    assertThat(json.writeElement(TICKS, Done.getInstance())).asString(UTF_8).isEqualTo("{}");
    assertThat(readLine("{\"item\":\"tea\",\"quantity\":2,\"price\":1.5}"))
        .isEqualTo(new Shop.Line("tea", 2, new BigDecimal("1.5")));
    assertThatThrownBy(() -> readLine("{\"item\":\"tea\",\"quantity\":\"2\",\"price\":1}"))
        .isInstanceOfSatisfying(
            JsonProblem.class, problem -> assertThat(problem.path()).isEqualTo("$.quantity"));
    assertThatThrownBy(() -> readLine("{\"item\":\"tea\"} {}")).isInstanceOf(JsonProblem.class);
    assertThatThrownBy(() -> readLine("")).isInstanceOf(JsonProblem.class);
    assertThatThrownBy(() -> json.readArgumentElement(SMALL, new byte[] {'1'}))
        .hasMessageContaining("no streamed argument");
    assertThatThrownBy(() -> json.writeElement(SMALL, 1))
        .hasMessageContaining("does not reply with a stream");
  }

  @Test
  void jsonMessageTakesStreamFromArgumentNotFromBody() {
    var lines = Source.<Shop.Line>empty();
    byte[] body = "{\"loud\":true}".getBytes(UTF_8);
    assertThat(json.read(FOLLOW, body, Map.of("name", List.of("a")), null, lines))
        .isEqualTo(new Shop.Follow("a", lines, true, null));
    byte[] bodyWithStreamField = "{\"name\":\"a\",\"lines\":[],\"loud\":true}".getBytes(UTF_8);
    assertThatThrownBy(() -> json.read(FOLLOW, bodyWithStreamField, Map.of()))
        .isInstanceOf(JsonProblem.class)
        .hasMessageContaining("lines");
  }

  private Object readLine(String text) {
    return json.readArgumentElement(FOLLOW, text.getBytes(UTF_8));
  }
}
