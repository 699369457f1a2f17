package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;

import io.actormesh.runtime.contract.AcceptedChange;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.testkit.MeshCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;
import org.jspecify.annotations.Nullable;

/**
 * A durable state whose type differs between the writer and the reader, in ways that need the field
 * list and the tags of version 2 of CBOR objects.
 */
final class ParcelLabel<S> extends DurableStateBehavior<ParcelLabel.Command, S> {

  sealed interface Command {}

  /** Stores the current state, and replies with its text. */
  record Print(String id, ActorRef<String> replyTo) implements Command {}

  interface Original {
    record Label(UUID code, Instant sent, Duration transit, @Nullable String note) {}
  }

  interface Changed {
    /** A label that reads the tagged values as strings, and adds the field {@code carrier}. */
    @AcceptedChange({"label/label.code", "label/label.sent", "label/label.transit"})
    final class Label {
      String code = "";
      String sent = "";
      String transit = "";
      @Nullable String note = "fragile";
      String carrier = "post";

      @Override
      public String toString() {
        return String.join(" ", code, sent, transit, "note=" + note, "carrier=" + carrier);
      }
    }
  }

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("label", Command.class);

  private final S initial;

  private ParcelLabel(String id, S initial) {
    super(PersistenceId.of("label", id));
    this.initial = initial;
  }

  static void host(MeshNodeBuilder node, Object initial) {
    node.host(
        CONTRACT,
        Placement.keyed("id").storing(initial.getClass()),
        id -> new ParcelLabel<>(id, initial));
  }

  static String print(MeshCluster mesh) {
    return get(mesh.client(CONTRACT).<String>ask(replyTo -> new Print("gift", replyTo)));
  }

  @Override
  public S emptyState() {
    return initial;
  }

  @Override
  public CommandHandler<Command, S> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Print.class,
            (label, print) -> Effect().persist(label).thenReply(print.replyTo(), String::valueOf))
        .build();
  }
}
