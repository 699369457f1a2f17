package io.actormesh.durable.types;

import static io.actormesh.test.Stages.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.actormesh.runtime.node.Placement;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the storage of library types and declared errors across a restart. */
@Tag("extended")
class ApplicationTypesTest {

  sealed interface Command {}

  record Define(String id, String regex, ActorRef<StatusReply<Done>> replyTo) implements Command {}

  record Read(String id, ActorRef<String> replyTo) implements Command {}

  record Defined(Pattern pattern) {}

  static final class Replaced extends RuntimeException {
    final String previous;

    Replaced(String previous) {
      super("Replaced " + previous);
      this.previous = previous;
    }
  }

  /** Persists before it replies with an error, so that the error is stored with the key. */
  static final class Filter extends EventSourcedBehavior<Command, Defined, String> {
    Filter(String id) {
      super(PersistenceId.of("filter", id));
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<Command, Defined, String> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(Read.class, (regex, read) -> Effect().reply(read.replyTo(), regex))
          .onCommand(
              Define.class,
              (previous, define) ->
                  Effect()
                      .persist(new Defined(Pattern.compile(define.regex())))
                      .thenReply(
                          define.replyTo(),
                          unused ->
                              previous.isEmpty()
                                  ? StatusReply.ack()
                                  : StatusReply.<Done>error(new Replaced(previous))))
          .build();
    }

    @Override
    public EventHandler<String, Defined> eventHandler() {
      return (previous, event) -> event.pattern().pattern();
    }
  }

  private static final ServiceContract<Command> PLAIN = ServiceContract.of("filter", Command.class);

  private static final ServiceContract<Command> CONVERTING =
      ServiceContract.builder("filter", Command.class)
          .converting(
              TypeConversion.of(Pattern.class, String.class, Pattern::pattern, Pattern::compile))
          .errors(Replaced.class)
          .operation(Define.class, operation -> operation.deduplicated(Duration.ofDays(1)))
          .build();

  @TempDir private Path folder;

  @Test
  void convertedEventAndDeclaredErrorOfARepeatedCallSurviveARestart() {
    for (int start = 0; start < 2; start++) {
      try (MeshCluster mesh = start(CONVERTING, "")) {
        get(defineOnce(mesh, "a+"));

        assertThat(get(defineOnce(mesh, "b+")).getError())
            .isInstanceOfSatisfying(
                Replaced.class, error -> assertThat(error.previous).isEqualTo("a+"));
        assertThat(read(mesh, CONVERTING)).isEqualTo("b+");
      }
    }
  }

  @Test
  void onlyTheApplicationsSerializerStoresATypeWithoutAConversion() {
    assertThatThrownBy(() -> start(PLAIN, "").close())
        .hasStackTraceContaining(Pattern.class.getName());

    String settings =
        "actormesh.state.serializer = application\npekko.actor.serialization-bindings.\""
            + Defined.class.getName()
            + "\" = jackson-cbor";
    try (MeshCluster mesh = start(PLAIN, settings)) {
      get(mesh.client(PLAIN).<Done>askWithStatus(replyTo -> new Define("x", "a+", replyTo)));
    }
    try (MeshCluster mesh = start(PLAIN, settings)) {
      assertThat(read(mesh, PLAIN)).isEqualTo("a+");
    }
  }

  private static CompletionStage<StatusReply<Done>> defineOnce(MeshCluster mesh, String regex) {
    return mesh.client(CONVERTING)
        .withIdempotencyKey(regex)
        .ask(replyTo -> new Define("x", regex, replyTo));
  }

  private static String read(MeshCluster mesh, ServiceContract<Command> contract) {
    return get(mesh.client(contract).<String>ask(replyTo -> new Read("x", replyTo)));
  }

  private MeshCluster start(ServiceContract<Command> contract, String settings) {
    String database = Sql.settings("jdbc:h2:file:" + folder.resolve("state"));
    return MeshCluster.builder()
        .nodes(1)
        .config(database + "actormesh.services.filter.deadline = 30 s\n" + settings)
        .each(
            (node, index) ->
                node.host(contract, Placement.keyed("id").storing(Defined.class), Filter::new))
        .start();
  }
}
