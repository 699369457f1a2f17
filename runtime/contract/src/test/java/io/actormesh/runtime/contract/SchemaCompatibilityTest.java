package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Source;

// The old and new versions of a type deliberately have the same simple name.
@SuppressWarnings("SameNameButDifferent")
class SchemaCompatibilityTest {
  interface Old {
    sealed interface Command {}

    record Reserve(List<Line> lines, Color color, Payment payment, ActorRef<Reserved> replyTo)
        implements Command {}

    record Line(String item, int quantity, Optional<String> note) {}

    record Reserved(UUID id, Tree tree) {}

    record Tree(Map<String, Tree> children) {}

    record Dropped(Set<Integer> numbers) implements Command {}

    enum Color {
      RED,
      GREEN
    }

    sealed interface Payment {}

    record Cash(int amount) implements Payment {}
  }

  interface New {
    sealed interface Command {}

    record Reserve(
        String customer, Payment payment, List<Row> lines, Color color, ActorRef<Answer> replyTo)
        implements Command {}

    record Row(Optional<String> item, Integer quantity, double weight) {}

    record Answer(Tree tree, UUID id, String text) {}

    record Tree(String name, Map<String, Tree> children) {}

    enum Color {
      BLUE,
      GREEN,
      RED
    }

    sealed interface Payment {}

    record Card(String number) implements Payment {}

    record Cash(int amount, String currency) implements Payment {}
  }

  interface OtherType {
    sealed interface Command {}

    record Reserve(List<Line> lines, ActorRef<Old.Reserved> replyTo) implements Command {}

    record Line(String item, long quantity) {}
  }

  interface OtherReply {
    sealed interface Command {}

    record Reserve(List<Old.Line> lines, ActorRef<String> replyTo) implements Command {}
  }

  interface StatusInstead {
    sealed interface Command {}

    record Reserve(ActorRef<StatusReply<Old.Reserved>> replyTo) implements Command {}
  }

  interface OneWay {
    sealed interface Command {}

    record Reserve() implements Command {}
  }

  interface DeepChange {
    sealed interface Command {}

    record Reserve(ActorRef<Reserved> replyTo) implements Command {}

    record Reserved(Tree tree) {}

    record Tree(Map<UUID, Tree> children) {}
  }

  interface Streamed {
    sealed interface Command {}

    record Reserve(Source<Old.Line, NotUsed> lines, ActorRef<Source<Old.Line, NotUsed>> replyTo)
        implements Command {}
  }

  interface StreamedNewer {
    sealed interface Command {}

    record Reserve(
        String customer,
        Source<New.Row, NotUsed> renamed,
        ActorRef<Source<New.Row, NotUsed>> replyTo)
        implements Command {}
  }

  interface StreamedOther {
    sealed interface Command {}

    record Reserve(
        Source<OtherType.Line, NotUsed> lines, ActorRef<Source<Old.Line, NotUsed>> replyTo)
        implements Command {}
  }

  interface StreamedReply {
    sealed interface Command {}

    record Reserve(ActorRef<Source<Old.Line, NotUsed>> replyTo) implements Command {}
  }

  interface PlainReply {
    sealed interface Command {}

    record Reserve(ActorRef<Old.Line> replyTo) implements Command {}
  }

  private static final List<String> SCHEMAS =
      List.of(
          schema(Old.Command.class),
          schema(New.Command.class),
          schema(OtherType.Command.class),
          schema(OtherReply.Command.class),
          schema(StatusInstead.Command.class),
          schema(OneWay.Command.class),
          schema(DeepChange.Command.class),
          schema(Streamed.Command.class),
          schema(StreamedNewer.Command.class),
          schema(StreamedOther.Command.class),
          schema(StreamedReply.Command.class),
          schema(PlainReply.Command.class));

  @Provide
  Arbitrary<String> schemas() {
    return Arbitraries.of(SCHEMAS);
  }

  @Property(seed = "1")
  void schemaIsCompatibleWithItself(@ForAll("schemas") String schema) {
    assertThat(SchemaCompatibility.findIncompatibility(schema, schema)).isEmpty();
    // Appending an unrelated operation bypasses the shortcut for identical schemas.
    assertThat(SchemaCompatibility.findIncompatibility(schema + "\nzzz one-way #0{}", schema))
        .isEmpty();
  }

  @Property(seed = "1")
  void compatibilityIsSymmetric(@ForAll("schemas") String one, @ForAll("schemas") String other) {
    assertThat(SchemaCompatibility.findIncompatibility(one, other).isPresent())
        .isEqualTo(SchemaCompatibility.findIncompatibility(other, one).isPresent());
  }

  @Property(seed = "1")
  void malformedSchemaNeverThrows(
      @ForAll("schemas") String schema, @ForAll int cut, @ForAll char junk) {
    int at = Math.floorMod(cut, schema.length());
    String broken = schema.substring(0, at) + junk + schema.substring(at);
    assertThat(SchemaCompatibility.findIncompatibility(schema, broken)).isNotNull();
    assertThat(SchemaCompatibility.findIncompatibility(broken.substring(0, at), schema))
        .isNotNull();
  }

  @Example
  void additionsTypeRenamesAndReorderingAreCompatible() {
    assertThat(incompatibility(Old.Command.class, New.Command.class)).isEmpty();
  }

  @Example
  void changedFieldTypeIsIncompatible() {
    assertThat(incompatibility(Old.Command.class, OtherType.Command.class))
        .get()
        .asString()
        .contains(
            "operation 'reserve'", "message.lines[0].quantity is int", "long on the other node");
  }

  @Example
  void changedReplyIsIncompatible() {
    assertThat(incompatibility(Old.Command.class, OtherReply.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "reply is record", "string on the other node");
    assertThat(incompatibility(Old.Command.class, StatusInstead.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "reply kind is ask", "status on the other node");
    assertThat(incompatibility(Old.Command.class, OneWay.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "reply kind is ask", "one-way on the other node");
  }

  @Example
  void changeInsideRecursiveTypeIsIncompatible() {
    assertThat(incompatibility(Old.Command.class, DeepChange.Command.class))
        .get()
        .asString()
        .contains(
            "operation 'reserve'", "reply.tree.children[0] is string", "uuid on the other node");
  }

  @Example
  void streamElementsEvolveLikeRecordsAndArgumentCanBeRenamed() {
    assertThat(incompatibility(Streamed.Command.class, StreamedNewer.Command.class)).isEmpty();
    assertThat(incompatibility(Streamed.Command.class, StreamedOther.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "argument[0].quantity is int", "long on the other node");
  }

  @Example
  void streamIsIncompatibleWithValue() {
    assertThat(incompatibility(Streamed.Command.class, StreamedReply.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "streamed argument only on this node");
    assertThat(incompatibility(StreamedReply.Command.class, Streamed.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "streamed argument only on the other node");
    assertThat(incompatibility(PlainReply.Command.class, StreamedReply.Command.class))
        .get()
        .asString()
        .contains("operation 'reserve'", "reply is record", "stream on the other node");
  }

  @Example
  void operationSchemaCanBeComparedWithContractSchema() {
    var reserve =
        ServiceContract.of("a", Old.Command.class).operation("reserve").orElseThrow().schema();
    assertThat(SchemaCompatibility.findIncompatibility(reserve, schema(OtherType.Command.class)))
        .isPresent();
  }

  private static Optional<String> incompatibility(Class<?> local, Class<?> remote) {
    return SchemaCompatibility.findIncompatibility(schema(local), schema(remote));
  }

  private static String schema(Class<?> protocol) {
    return ServiceContract.of("a", protocol).schema();
  }
}
