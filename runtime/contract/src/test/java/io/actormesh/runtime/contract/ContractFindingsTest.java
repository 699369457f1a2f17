package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.contract.ContractException.Finding;
import java.io.InputStream;
import java.time.Duration;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.SourceRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@SuppressWarnings({
  "rawtypes",
  "UnicodeInCode",
  "ArrayRecordComponent",
  "UnusedNestedClass",
  "UnusedVariable"
}) // The contracts are deliberately invalid.
class ContractFindingsTest {

  interface NotSealed {}

  sealed interface Shapes {}

  record NoRecordAtAll(Wrong field) implements Shapes {}

  static final class Wrong extends Thread {}

  static final class ClassMessage implements Shapes {}

  non-sealed interface Open extends Shapes {}

  private record Hidden() implements Shapes {}

  record Generic<T>(T value) implements Shapes {}

  sealed interface Replies {}

  record Twice(ActorRef<String> first, ActorRef<String> second) implements Replies {}

  record Raw(ActorRef replyTo) implements Replies {}

  record RawStatus(ActorRef<StatusReply> replyTo) implements Replies {}

  record Wild(ActorRef<?> replyTo) implements Replies {}

  record Failing(ActorRef<Throwable> replyTo) implements Replies {}

  sealed interface Names {}

  record SameName() implements Names {}

  record Samename2() implements Names {}

  record Grüße() implements Names {}

  sealed interface Fields {}

  record Bad(
      Record object,
      Function<String, String> function,
      Thread thread,
      InputStream stream,
      List raw,
      List<?> wild,
      Set<? extends Number> bounded,
      CharSequence open,
      StringBuilder mutable,
      Exception thrown,
      Date date,
      OptionalInt optionalInt,
      java.util.LinkedList<String> linkedList,
      String[] array,
      List<Optional<Optional<String>>> twice,
      Optional<Optional<Optional<String>>> thrice,
      Map<Line, String> keyed,
      Line line,
      List<Holder> holders,
      Done done)
      implements Fields {}

  record Line(String item, Wrong wrong) {}

  record Holder(Optional<ActorRef<Thread>> ref, List<ActorRef<Object>> refs) {}

  sealed interface Endless {}

  record Start(Ring ring, @Nullable Chain chain, Branch branch) implements Endless {}

  record Ring(String name, Ring next) {}

  record Chain(String name, @Nullable Chain next) {}

  record Branch(List<Branch> branches) {}

  sealed interface Unions {}

  record Uses(Payment payment, Mixed mixed, Result<String> result, Lost<String> lost)
      implements Unions {}

  sealed interface Payment {}

  record Card() implements Payment {}

  static final class Other {
    record Card() implements Payment {}
  }

  sealed interface Mixed {}

  enum Constant implements Mixed {
    ONE
  }

  record Fine() implements Mixed {}

  sealed interface Result<T> {}

  record Ok<V>(V value) implements Result<V> {}

  record Broken(String why) implements Result<String> {}

  sealed interface Lost<T> {}

  record Found<T, U>(T one, U two) implements Lost<T> {}

  sealed interface Nobody permits Nobody.Internal {
    sealed interface Internal extends Nobody {}

    record Only() implements Internal {}
  }

  sealed interface Deep {}

  record Deeper(Nest<String> nest) implements Deep {}

  record Nest<T>(T value, Optional<Nest<List<T>>> inner) {}

  sealed interface Streams {}

  record Scala(ActorRef<org.apache.pekko.stream.scaladsl.Source<String, NotUsed>> replyTo)
      implements Streams {}

  record Counted(ActorRef<StatusReply<Source<String, Long>>> replyTo) implements Streams {}

  record Nested(ActorRef<Source<Source<String, NotUsed>, NotUsed>> replyTo) implements Streams {}

  record Two(Source<String, NotUsed> one, Source<Integer, NotUsed> two, ActorRef<Done> replyTo)
      implements Streams {}

  record Fired(Source<String, NotUsed> events) implements Streams {}

  record RawSource(Source events, ActorRef<Source> replyTo) implements Streams {}

  record Unserializable(Source<Wrong, NotUsed> events, ActorRef<Source<Thread, NotUsed>> replyTo)
      implements Streams {}

  record Held(Holding holding, Optional<Source<String, NotUsed>> maybe, ActorRef<Done> replyTo)
      implements Streams {}

  record Holding(List<Source<String, NotUsed>> streams) {}

  record Alike(
      SourceRef<String> ref, java.util.stream.Stream<String> stream, ActorRef<Holding> replyTo)
      implements Streams {}

  @Test
  void reportsInvalidStreamsWithFixes() {
    List<Finding> found = findings("a", Streams.class);
    assertThat(found)
        .extracting(Finding::where, Finding::problem)
        .containsExactlyInAnyOrder(
            tuple("Scala.replyTo", "the Source of Pekko's Scala DSL is not supported"),
            tuple(
                "Counted.replyTo",
                "the Source has the unsupported materialized type java.lang.Long"),
            tuple(
                "Nested.replyTo[]",
                "cannot serialize the class org.apache.pekko.stream.javadsl.Source"),
            tuple("Two.two", "the message has another Source in addition to one"),
            tuple("Fired.events", "a one-way message cannot have a Source"),
            tuple("RawSource.events", "raw type Source"),
            tuple("RawSource.replyTo", "raw type Source"),
            tuple("Unserializable.events[]", "cannot serialize the class " + Wrong.class.getName()),
            tuple("Unserializable.replyTo[]", "cannot serialize the class java.lang.Thread"),
            tuple(
                "Held.holding.streams[]",
                "cannot serialize the class org.apache.pekko.stream.javadsl.Source"),
            tuple(
                "Held.maybe", "cannot serialize the class org.apache.pekko.stream.javadsl.Source"),
            tuple("Alike.ref", "cannot serialize the interface org.apache.pekko.stream.SourceRef"),
            tuple("Alike.stream", "cannot serialize the interface java.util.stream.Stream"));
    assertThat(found).allSatisfy(finding -> assertThat(finding.fix()).isNotBlank());
    assertThat(found)
        .filteredOn(
            finding -> finding.where().startsWith("Alike") || finding.where().startsWith("Scala"))
        .allSatisfy(finding -> assertThat(finding.fix()).contains("javadsl.Source<T, NotUsed>"));
  }

  @Test
  void protocolNeedsImplementations() {
    assertThat(findings("a", NotSealed.class))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.where()).isEqualTo("NotSealed");
              assertThat(finding.fix()).contains("including(");
            });
    assertThat(findings("a", String.class)).extracting(Finding::where).containsExactly("String");
  }

  @Test
  void invalidServiceNameIsReportedWithOtherFindings() {
    assertThat(findings("Not A Name", NotSealed.class))
        .extracting(Finding::where)
        .containsExactly("service 'Not A Name'", "NotSealed");
  }

  @Test
  void reportsOnlyMessagesThatCannotBeCarried() {
    assertThat(findings("a", Shapes.class))
        .extracting(Finding::where, Finding::problem)
        .containsExactlyInAnyOrder(
            tuple("Generic", "the message type has type parameters"),
            tuple("NoRecordAtAll.field", "cannot serialize the class " + Wrong.class.getName()));
  }

  @Test
  void internalMessagesAreNotValidatedAndCannotHaveSettings() {
    assertThatCode(
            () ->
                ServiceContract.builder("a", Shapes.class)
                    .internal(Open.class, Generic.class, NoRecordAtAll.class)
                    .operation(Hidden.class, op -> op.named("shown"))
                    .build())
        .isInstanceOfSatisfying(
            ContractException.class,
            thrown ->
                assertThat(thrown.findings()).extracting(Finding::where).containsExactly("Hidden"));
  }

  @Test
  void messageHasAtMostOneTypedReplyRef() {
    assertThat(findings("a", Replies.class))
        .extracting(Finding::where, Finding::problem)
        .containsExactlyInAnyOrder(
            tuple(
                "Twice",
                "the message has several ActorRefs [first, second], and none is named replyTo"),
            tuple("Raw.replyTo", "raw type ActorRef"),
            tuple("RawStatus.replyTo", "raw type StatusReply"),
            tuple("Wild.replyTo", "unsupported wildcard type ?"),
            tuple("Failing.replyTo", "cannot serialize the throwable java.lang.Throwable"));
  }

  @Test
  void operationNamesAreCheckedAndUnique() {
    ContractException thrown =
        catchThrowableOfType(
            ContractException.class,
            () ->
                ServiceContract.builder("a", Names.class)
                    .operation(Samename2.class, op -> op.named("same-name"))
                    .operation(SameName.class, op -> op.deadline(Duration.ZERO))
                    .build());
    assertThat(thrown.findings())
        .extracting(Finding::where)
        .containsExactlyInAnyOrder("SameName", "Samename2", "Grüße");
  }

  @Test
  void reportsAllUnserializableFieldsWithFixes() {
    List<Finding> found = findings("a", Fields.class);
    assertThat(found)
        .extracting(Finding::where)
        .containsExactlyInAnyOrder(
            "Bad.object",
            "Bad.function",
            "Bad.thread",
            "Bad.stream",
            "Bad.raw",
            "Bad.wild",
            "Bad.bounded[]",
            "Bad.open",
            "Bad.mutable",
            "Bad.thrown",
            "Bad.twice[]",
            "Bad.thrice",
            "Bad.keyed",
            "Bad.line.wrong",
            "Bad.holders[].ref<>",
            "Bad.holders[].refs[]<>",
            "Bad.done");
    assertThat(found).allSatisfy(finding -> assertThat(finding.fix()).isNotBlank());
  }

  @Test
  void exceptionMessageListsFindings() {
    ContractException thrown =
        catchThrowableOfType(ContractException.class, () -> ServiceContract.of("a", Fields.class));
    assertThat(thrown)
        .hasMessageContaining("service 'a'")
        .hasMessageContaining("Bad.thread: cannot serialize the class java.lang.Thread. Fix: add");
  }

  @Test
  void rejectsRecordThatAlwaysContainsItself() {
    assertThat(findings("a", Endless.class)).extracting(Finding::where).containsExactly("Ring");
  }

  @Test
  void sealedFieldTypesMustHaveUniquelyNamedMembers() {
    assertThat(findings("a", Unions.class))
        .extracting(Finding::where)
        .containsExactlyInAnyOrder("Uses.payment", "Uses.lost.Found");
  }

  @Test
  void rejectsProtocolWithOnlyInternalMessages() {
    assertThat(findings("a", Nobody.class))
        .extracting(Finding::problem)
        .containsExactly("the protocol has no operations");
  }

  @Test
  void rejectsInfinitelyNestedTypeArguments() {
    assertThat(findings("a", Deep.class))
        .singleElement()
        .satisfies(f -> assertThat(f.problem()).contains("levels deep"));
  }

  @Test
  void rejectsOperationSettingsForInternalMessage() {
    assertThatCode(
            () ->
                ServiceContract.builder("a", Nobody.class)
                    .operation(Nobody.Only.class, OperationBuilder::idempotent)
                    .build())
        .hasMessageContaining("has operation settings but is not an operation of Nobody");
  }

  private static org.assertj.core.groups.Tuple tuple(Object... values) {
    return org.assertj.core.groups.Tuple.tuple(values);
  }

  private static List<Finding> findings(String name, Class<?> protocol) {
    ContractException thrown =
        catchThrowableOfType(ContractException.class, () -> ServiceContract.of(name, protocol));
    assertThat(thrown).isNotNull();
    return thrown.findings();
  }
}
