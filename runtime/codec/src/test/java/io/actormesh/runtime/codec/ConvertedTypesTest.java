package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ListValue;
import com.google.protobuf.Value;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.mapping.MappingCheck;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.ContractSelfCheck;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.TypeConversion;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Tests that converted types are the same on every path, and that their limits hold. */
@SuppressWarnings({"ArrayRecordComponent", "JavaUtilDate", "unchecked", "rawtypes"})
class ConvertedTypesTest {

  record Sku(@JsonValue String code) {}

  /** A collection of another library. */
  static final class Bag<T> extends ArrayList<T> {
    Bag(Collection<T> items) {
      super(items);
    }
  }

  record Common(
      String[] names,
      Date date,
      EnumSet<DayOfWeek> days,
      SortedMap<String, Date> sorted,
      Deque<Integer> queue,
      JsonNode tree,
      Map<String, Object> untyped,
      Map<Sku, Integer> stock,
      OptionalInt count,
      Bag<Path> paths,
      Pattern pattern,
      Value proto) {}

  public static final class Bean {
    private final SortedSet<String> tags;
    private final Date created;

    Bean(SortedSet<String> tags, Date created) {
      this.tags = tags;
      this.created = created;
    }

    public SortedSet<String> getTags() {
      return tags;
    }

    public Date getCreated() {
      return created;
    }

    public Date getComputed() {
      return created;
    }
  }

  record Open(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Object value) {}

  sealed interface Command {}

  record Put(Common value, ActorRef<Common> replyTo) implements Command {}

  record Dates(Bag<String> bag, OptionalInt count, ActorRef<Map<Sku, Date>> replyTo)
      implements Command {}

  record Show(ActorRef<Bean> replyTo) implements Command {}

  record Load(Open open) implements Command {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("types", Command.class)
          .converting(
              TypeConversion.of(Path.class, String.class, Path::toString, Path::of),
              TypeConversion.of(Bag.class, List.class, bag -> bag, Bag::new),
              TypeConversion.jackson(Pattern.class),
              TypeConversion.jackson(Open.class))
          .build();

  private static final String JSON =
      """
      {"names":["a"],"date":"2020-01-01T00:00:00Z","days":["MONDAY"],\
      "sorted":{"a":"2020-01-01T00:00:00Z"},"queue":[2,1],"tree":{"a":[1,1.5,null,{}]},\
      "untyped":{"a":[true,""],"b":null},"stock":{"x":1},"count":0,"paths":["a"],"pattern":"a+",\
      "proto":{"k":"v"}}\
      """;

  private final JsonMessages json = new JsonMessages();

  private static Operation<Command> operation(String name) {
    return CONTRACT.operation(name).orElseThrow();
  }

  private Command read(String operation, String body) {
    return json.read(operation(operation), body.getBytes(UTF_8), Map.of());
  }

  private String write(String operation, Object reply) {
    return new String(json.writeReply(operation(operation), reply), UTF_8);
  }

  private Common common() {
    return ((Put) read("put", "{\"value\":" + JSON + "}")).value();
  }

  private static StoredCodec storage(Class<?> type) {
    return new StoredCodec(
        StoredType.of("types", List.of(type), CONTRACT.conversions()).get(0).shape());
  }

  private static List<Object> copies(String name, Object reply) {
    Operation<Command> operation = operation(name);
    List<Object> copies = new ArrayList<>();
    copies.add(LocalCopies.of(operation.reply().orElseThrow()).apply(reply));
    for (PayloadCodec codec : List.of(Codecs.cbor(), Codecs.kryo(), Codecs.compact())) {
      copies.add(Wire.reply(codec, operation, Wire.reply(codec, operation, reply)));
    }
    return copies;
  }

  @Test
  void valueIsTheSameOnEveryPath() {
    List<Object> copies = copies("put", common());
    copies.add(storage(Common.class).decode(storage(Common.class).encode(common())));
    assertThat(copies).allSatisfy(copy -> assertThat(write("put", copy)).isEqualTo(JSON));
    assertThat(ContractSelfCheck.check(CONTRACT, Codecs.kryo())).isEmpty();
    assertThat(MappingCheck.of(CONTRACT.operations()).errors()).isEmpty();
  }

  @Test
  void replyCanItselfNeedAConversion() {
    Map<Sku, Date> dates = Map.of(new Sku("a"), new Date(0));
    assertThat(copies("dates", dates)).containsOnly(dates);
    assertThat(copies("dates", Map.of())).containsOnly(Map.of());
    assertThat(write("dates", dates)).isEqualTo("{\"a\":\"1970-01-01T00:00:00Z\"}");
  }

  @Test
  void omittedContainerIsEmpty() {
    Dates dates = (Dates) read("dates", "{}");
    assertThat(dates.bag()).isEmpty();
    assertThat(dates.count()).isEmpty();
  }

  @Test
  void gettersOfFieldsAreConvertedAndOtherGettersStayHidden() {
    assertThat(copies("show", new Bean(new TreeSet<>(Set.of("b", "a")), new Date(0))))
        .map(copy -> write("show", copy))
        .containsOnly("{\"tags\":[\"a\",\"b\"],\"created\":\"1970-01-01T00:00:00Z\"}");
  }

  @Test
  void untypedNumbersKeepTheirClass() {
    Common value = common();
    value.untyped().put("n", List.of(5, 5L, 5f, new BigDecimal("5.00")));
    assertThat(copies("put", value))
        .map(copy -> ((Common) copy).untyped())
        .containsOnly(value.untyped());
  }

  @Test
  void valueThatWouldChangeIsRejected() {
    Common value = common();
    value.untyped().put("sku", new Sku("a"));
    assertThatThrownBy(() -> storage(Common.class).encode(value))
        .hasMessageContainingAll("untyped", "Sku");
    Bean reversed = new Bean(new TreeSet<String>(Comparator.reverseOrder()), new Date(0));
    assertThatThrownBy(() -> storage(Bean.class).encode(reversed))
        .hasMessageContainingAll("tags", "comparator");
  }

  @Test
  void nestingIsLimited() {
    Value deep =
        Stream.iterate(
                Value.getDefaultInstance(),
                inner ->
                    Value.newBuilder()
                        .setListValue(ListValue.newBuilder().addValues(inner))
                        .build())
            .skip(60)
            .findFirst()
            .orElseThrow();
    assertThatThrownBy(() -> storage(Value.class).encode(deep)).hasMessageContaining("nesting");
    String body = "{\"value\":{\"tree\":" + "[".repeat(70) + "]".repeat(70) + "}}";
    assertThatThrownBy(() -> read("put", body)).hasMessageContainingAll("tree", "nesting");
  }

  @Test
  void inputCannotNameAClass() {
    assertThatThrownBy(() -> read("load", "{\"open\":{\"value\":[\"java.util.Date\",1]}}"))
        .hasMessageContaining("must not name a class");
    assertThatThrownBy(() -> storage(Open.class).encode(new Open(new Date(1))))
        .hasMessageContaining("must not name a class");
  }

  @Test
  void errorGivesTheQualifiedNameAndTheLineToAdd() {
    assertThatThrownBy(() -> ServiceContract.of("types", Command.class))
        .hasMessageContaining(
            "TypeConversion.of(" + Bag.class.getCanonicalName() + ".class, List.class,");
  }

  @Test
  void circularConversionIsReported() {
    var circle = TypeConversion.of(Path.class, Path.class, path -> path, path -> path);
    assertThatThrownBy(() -> StoredType.of("types", List.of(Path.class), List.of(circle)))
        .hasMessageContaining("leads back to itself");
  }
}
