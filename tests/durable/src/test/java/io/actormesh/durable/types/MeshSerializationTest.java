package io.actormesh.durable.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ContractException;
import io.actormesh.runtime.contract.OperationBuilder;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.testkit.MeshSerialization;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the checks of Pekko's {@link EventSourcedBehaviorTestKit} with the mesh's serializers. */
class MeshSerializationTest {

  interface Command {}

  record Add(String text, ActorRef<StatusReply<Lines>> replyTo) implements Command {}

  record Texts(ActorRef<List<String>> replyTo) implements Command {}

  record Lengths(ActorRef<List<Integer>> replyTo) implements Command {}

  record Watch(List<String> prefixes, ActorRef<Lines> watcher) implements Command {}

  record Persist(Object event) implements Command {}

  record Added(String text) {}

  record Undeclared(String text) {}

  record Lines(List<String> texts) {}

  record Unstorable(Thread thread) {}

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("lines", Command.class)
          .internal(Persist.class)
          .operation(Watch.class, OperationBuilder::oneWay)
          .build();

  private static final ActorTestKit KIT =
      MeshSerialization.testKit(
          EventSourcedBehaviorTestKit.config(), CONTRACT, Added.class, Lines.class);

  private final EventSourcedBehaviorTestKit<Command, Object, Lines> entity =
      EventSourcedBehaviorTestKit.create(KIT.system(), new Entity());

  @AfterEach
  void clearJournal() {
    entity.clear();
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void validCommandsRepliesEventsAndStatePass() {
    var added = entity.<StatusReply<Lines>>runCommand(r -> new Add("mug", r));

    assertThat(added.event()).isEqualTo(new Added("mug"));
    assertThat(added.reply().getValue().texts()).containsExactly("mug");
    assertThat(entity.<StatusReply<Lines>>runCommand(r -> new Add("", r)).reply().isError())
        .isTrue();
    assertThat(entity.<List<String>>runCommand(Texts::new).reply()).containsExactly("mug");
    assertThat(entity.<List<Integer>>runCommand(Lengths::new).reply()).containsExactly(3);
    assertThat(entity.runCommand(new Persist(new Added("a"))).state().texts()).hasSize(2);
  }

  @Test
  void equalityChecksPass() {
    EventSourcedBehaviorTestKit<Command, Object, Lines> strict =
        EventSourcedBehaviorTestKit.create(
            KIT.system(),
            new Entity(),
            EventSourcedBehaviorTestKit.enabledSerializationSettings().withVerifyEquality(true));
    ActorRef<Lines> watcher = KIT.<Lines>createTestProbe().ref();

    assertThat(strict.<List<String>>runCommand(Texts::new).reply()).isEmpty();
    assertThat(strict.runCommand(new Watch(List.of("m"), watcher)).hasNoEvents()).isTrue();
  }

  @Test
  @SuppressWarnings("unchecked") // The list must contain a value that the codec rejects.
  void commandThatTheCodecRejectsFails() {
    List<String> polluted = (List<String>) (List<?>) List.of(new Object());
    ActorRef<Lines> watcher = KIT.<Lines>createTestProbe().ref();

    assertThatThrownBy(() -> entity.runCommand(new Watch(polluted, watcher)))
        .hasMessageContaining("isn't serializable")
        .hasStackTraceContaining("prefixes");
  }

  @Test
  void commandThatIsNotAnOperationFails() {
    assertThatThrownBy(() -> entity.runCommand(new Command() {}))
        .hasMessageContaining("isn't serializable")
        .hasStackTraceContaining("expected: an operation of service 'lines'");
  }

  @Test
  void undeclaredEventFails() {
    assertThatThrownBy(() -> entity.runCommand(new Persist(new Undeclared("a"))))
        .hasMessageContainingAll("Undeclared", "isn't serializable");
  }

  @Test
  void typeThatCannotBeStoredIsRejected() {
    assertThatThrownBy(
            () -> MeshSerialization.testKit(ConfigFactory.empty(), CONTRACT, Unstorable.class))
        .isInstanceOf(ContractException.class)
        .hasMessageContaining("Thread");
  }

  private static final class Entity extends EventSourcedBehavior<Command, Object, Lines> {

    Entity() {
      super(PersistenceId.ofUniqueId("lines"));
    }

    @Override
    public Lines emptyState() {
      return new Lines(List.of());
    }

    @Override
    public CommandHandler<Command, Object, Lines> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Add.class,
              add ->
                  add.text().isEmpty()
                      ? Effect().reply(add.replyTo(), StatusReply.error("The text is empty"))
                      : Effect()
                          .persist(new Added(add.text()))
                          .thenReply(add.replyTo(), StatusReply::success))
          .onCommand(Texts.class, (lines, get) -> Effect().reply(get.replyTo(), lines.texts()))
          .onCommand(
              Lengths.class,
              (lines, get) ->
                  Effect()
                      .reply(get.replyTo(), lines.texts().stream().map(String::length).toList()))
          .onCommand(Persist.class, persist -> Effect().persist(persist.event()))
          .onAnyCommand(() -> Effect().none());
    }

    @Override
    public EventHandler<Lines, Object> eventHandler() {
      return (lines, event) ->
          event instanceof Added added
              ? new Lines(Stream.concat(lines.texts().stream(), Stream.of(added.text())).toList())
              : lines;
    }
  }
}
