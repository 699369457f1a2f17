package io.actormesh.runtime.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.actormesh.runtime.contract.ContractException.Finding;
import java.util.List;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Tests how the operations of a protocol that is not a sealed interface of records are found. */
@SuppressWarnings({"UnusedNestedClass", "UnusedVariable"}) // The types are read by reflection.
class OpenProtocolTest {

  interface Command {}

  static final class Borrow implements Command {
    final String title;
    final ActorRef<Receipt> replyTo;

    Borrow(String title, ActorRef<Receipt> replyTo) {
      this.title = title;
      this.replyTo = replyTo;
    }
  }

  record Receipt(String title) implements Command {}

  enum Close implements Command {
    INSTANCE {
      @Override
      public String toString() {
        return "close";
      }
    }
  }

  record Watch(ActorRef<Receipt> watcher) implements Command {}

  record Reserve(ActorRef<Receipt> notified, ActorRef<Done> replyTo) implements Command {}

  private record Tick(Thread timer) implements Command {}

  private interface Adapted extends Command {}

  record Loaded(Thread loader) implements Adapted {}

  private static ServiceContract.Builder<Command> library() {
    return ServiceContract.builder("library", Command.class)
        .operation(Watch.class, OperationBuilder::oneWay);
  }

  @Test
  void discoversNestedMessagesExceptPrivateOnes() {
    assertThat(library().build().operations())
        .extracting(Operation::name)
        .containsExactly("borrow", "close", "receipt", "reserve", "watch");
  }

  @Test
  void findsOperationOfEnumConstantWithBody() {
    assertThat(library().build().operationOf(Close.INSTANCE).name()).isEqualTo("close");
  }

  @Test
  void repliesAndOperationsWithReferencesHaveNoDefaultRoute() {
    assertThat(library().build().operations())
        .filteredOn(Operation::hasDefaultRoute)
        .extracting(Operation::name)
        .containsExactly("borrow", "close");
    assertThat(
            library()
                .operation(Receipt.class, OperationBuilder::idempotent)
                .build()
                .operation("receipt")
                .orElseThrow()
                .hasDefaultRoute())
        .isTrue();
  }

  @Test
  void messageInAnotherFileMustBeListed() {
    assertThatThrownBy(() -> library().build().operationOf(new DistantMessages.Renew("Emma")))
        .hasMessageContainingAll("Renew", "including(");
    assertThat(
            library()
                .including(DistantMessages.Renew.class)
                .build()
                .operationOf(new DistantMessages.Renew("Emma"))
                .name())
        .isEqualTo("renew");
  }

  @Test
  void singleClassCanBeProtocol() {
    assertThat(ServiceContract.of("desk", Borrow.class).operations())
        .extracting(Operation::name)
        .containsExactly("borrow");
  }

  @Test
  void contractSelectsReplyReference() {
    assertThat(library().build().operation("reserve").orElseThrow().schema())
        .isEqualTo("reserve ask #0{notified:ref[#1{title:string,}],} nothing");
    assertThat(
            library()
                .operation(Reserve.class, op -> op.replyTo("notified"))
                .build()
                .operation("reserve")
                .orElseThrow()
                .schema())
        .isEqualTo("reserve ask #0{replyTo:ref[nothing],} #1{title:string,}");
    assertThat(
            ServiceContract.of("library", Command.class).operation("watch").orElseThrow().oneWay())
        .as("a single reference is the reply by default")
        .isFalse();
  }

  @Test
  void changedMessageTypeOfReferenceIsIncompatible() {
    String schema = library().build().operation("watch").orElseThrow().schema();

    assertThat(
            SchemaCompatibility.findIncompatibility(
                schema, schema.replace("title:string", "title:int")))
        .isPresent();
    assertThat(SchemaCompatibility.findIncompatibility(schema, schema.replace("title:string,", "")))
        .isEmpty();
  }

  @Test
  void reportsSettingsThatHaveNoEffect() {
    ContractException thrown =
        catchThrowableOfType(
            ContractException.class,
            () ->
                library()
                    .operation(Borrow.class, op -> op.replyTo("title"))
                    .operation(Watch.class, op -> op.replyTo("watcher"))
                    .including(String.class)
                    .excludeFromReferences(Borrow.class)
                    .build());

    assertThat(thrown.findings())
        .extracting(Finding::where)
        .containsExactlyInAnyOrder("Borrow", "Watch", "String", "Borrow");
  }

  interface Broken {}

  static final class Converted implements Broken {
    final double celsius;

    Converted(double fahrenheit) {
      this.celsius = (fahrenheit - 32) / 1.8;
    }
  }

  record Adapter(Thread result) implements Broken {}

  interface Unimplemented {}

  record Carries(Unimplemented value, List<ActorRef<Thread>> listeners) implements Broken {}

  static class Base {
    int size;
  }

  @SuppressWarnings("HidingField")
  static final class Hiding extends Base implements Broken {
    int size;
  }

  @Test
  void listsAllProblemsWithFixes() {
    ContractException thrown =
        catchThrowableOfType(ContractException.class, () -> ServiceContract.of("a", Broken.class));

    assertThat(thrown.findings())
        .extracting(Finding::where)
        .containsExactly(
            "Adapter.result", "Carries.value", "Carries.listeners[]<>", "Converted", "Hiding.size");
    assertThat(thrown)
        .hasMessageContainingAll(
            "internal(Adapter.class)",
            "including(",
            "excludeFromReferences(",
            "name and type of a field");
  }

  @Test
  void referenceCanLeaveItsMessagesToPekko() {
    ServiceContract<Broken> contract =
        ServiceContract.builder("a", Broken.class)
            .internal(Adapter.class, Converted.class, Hiding.class)
            .including(DistantMessages.Implemented.class)
            .excludeFromReferences(Thread.class)
            .build();

    assertThat(contract.schema()).contains("listeners:list[ref]");
  }

  @Test
  void storedTypeCannotContainReference() {
    assertThatThrownBy(() -> StoredType.of("library", List.of(Watch.class)))
        .hasMessageContainingAll("Watch.watcher", "invalid after a restart");
  }
}
