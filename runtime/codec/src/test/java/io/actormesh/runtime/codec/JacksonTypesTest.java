package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonValue;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.mapping.MappingCheck;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.japi.Pair;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests the types of existing applications that Pekko's Jackson serializer carries. */
@SuppressWarnings({"unchecked", "rawtypes"}) // Class literals are raw.
class JacksonTypesTest {

  private static final Clock CLOCK = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

  static final class Regex {
    final Pattern pattern;

    @JsonCreator
    Regex(String text) {
      this.pattern = Pattern.compile(text, Pattern.CASE_INSENSITIVE);
    }

    @JsonValue
    String text() {
      return pattern.pattern();
    }
  }

  static final class Cart {
    @JsonIgnore final Logger log = LoggerFactory.getLogger(Cart.class);
    @JsonIgnore final Clock clock = CLOCK;
    @JsonIgnore final Object lock = new Object();
    @JsonIgnore final List<Runnable> listeners = List.of();
    @JsonIgnore String secret = "";
    public int items;
  }

  record Stamp(@JsonIgnore @Nullable Clock clock, String zone) {}

  record Values(
      Regex regex,
      Cart cart,
      Stamp stamp,
      Object any,
      @Nullable Object absent,
      Optional<Object> maybe,
      List<Object> mixed,
      Pair<String, List<Integer>> pair) {}

  sealed interface Command {}

  record Put(@JsonIgnore @Nullable Clock clock, Values values, ActorRef<Values> replyTo)
      implements Command {}

  private static final ServiceContract<Command> CONTRACT = ServiceContract.of("a", Command.class);
  private static final Operation<Command> PUT = CONTRACT.operations().get(0);

  private static final String JSON =
      """
      {"regex":"a+","cart":{"items":2},"stamp":{"zone":"UTC"},"any":5,"maybe":"x",\
      "mixed":["a",1,1.5,null],"pair":{"first":"a","second":[1]}}\
      """;

  private final JsonMessages json = new JsonMessages();

  private Values values() {
    byte[] body = ("{\"values\":" + JSON + "}").getBytes(UTF_8);
    return ((Put) json.read(PUT, body, Map.of())).values();
  }

  private static Shape stored(Class<?> type, TypeConversion... conversions) {
    return StoredType.of("a", List.of(type), List.of(conversions)).get(0).shape();
  }

  private static Object recovered(Object value, TypeConversion... conversions) {
    StoredCodec storage = new StoredCodec(stored(value.getClass(), conversions));
    return storage.decode(storage.encode(value));
  }

  @Test
  void valuesAreTheSameOnEveryPath() {
    Values values = values();
    values.cart().secret = "s";
    List<Object> copies =
        List.of(
            LocalCopies.of(PUT.reply().orElseThrow()).apply(values),
            Wire.reply(Codecs.cbor(), PUT, Wire.reply(Codecs.cbor(), PUT, values)),
            Wire.reply(Codecs.kryo(), PUT, Wire.reply(Codecs.kryo(), PUT, values)),
            recovered(values));

    for (Object each : copies) {
      Values copy = (Values) each;
      assertThat(new String(json.writeReply(PUT, copy), UTF_8)).isEqualTo(JSON);
      assertThat("AA").matches(copy.regex().pattern);
      assertThat(copy.cart().clock).isEqualTo(CLOCK);
      assertThat(copy.cart().log).isNotNull();
      assertThat(copy.cart().secret).isEqualTo("s");
      assertThat(copy.mixed()).isEqualTo(Arrays.<@Nullable Object>asList("a", 1, 1.5, null));
    }
    assertThat(ContractSelfCheck.check(CONTRACT, Codecs.kryo())).isEmpty();
    assertThat(MappingCheck.of(CONTRACT.operations()).errors()).isEmpty();
  }

  @Test
  void ignoredRecordComponentOfAnUnsupportedTypeArrivesAsNull() {
    assertThat(recovered(new Stamp(CLOCK, "UTC"))).isEqualTo(new Stamp(null, "UTC"));
  }

  record Sku(@JsonValue String code) {}

  record PlainSku(String code) {}

  @Test
  void jsonValueClassWithSupportedFieldsIsStoredAsItsFields() {
    assertThat(Shapes.schema(stored(Sku.class))).isEqualTo(Shapes.schema(stored(PlainSku.class)));
  }

  record Box(Object content) {}

  @Test
  void recordInAnObjectFieldIsRejectedWithAdvice() {
    assertThatThrownBy(() -> recovered(new Box(new Sku("a"))))
        .hasMessageContainingAll("content", "Sku", "sealed interface");
    assertThatThrownBy(() -> stored(Object.class)).hasMessageContaining("sealed interface");
  }

  /** A type like Vavr's {@code Either}, which iterates over its right value. */
  static final class Either<L, R> implements Iterable<R> {
    final @Nullable L left;
    final @Nullable R right;

    Either(@Nullable L left, @Nullable R right) {
      this.left = left;
      this.right = right;
    }

    @Override
    public Iterator<R> iterator() {
      return Stream.ofNullable(right).iterator();
    }
  }

  record EitherForm<L, R>(@Nullable L left, @Nullable R right) {}

  record Outcome(Either<String, Sku> result) {}

  @Test
  void adviceForEitherWorksAsPrinted() {
    assertThatThrownBy(() -> stored(Outcome.class))
        .hasMessageContainingAll(
            "declare a record EitherForm<L, R>", "Either.class, EitherForm.class, toEitherForm,");
    TypeConversion conversion =
        TypeConversion.of(
            Either.class,
            EitherForm.class,
            either -> new EitherForm<>(either.left, either.right),
            form -> new Either<>(form.left(), form.right()));

    Outcome copy = (Outcome) recovered(new Outcome(new Either<>(null, new Sku("a"))), conversion);

    assertThat(copy.result()).containsExactly(new Sku("a"));
  }
}
