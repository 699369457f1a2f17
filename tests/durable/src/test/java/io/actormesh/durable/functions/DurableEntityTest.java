package io.actormesh.durable.functions;

import static io.actormesh.runtime.node.EntityDecision.deleteAfter;
import static io.actormesh.runtime.node.EntityDecision.expireAfter;
import static io.actormesh.runtime.node.EntityDecision.persist;
import static io.actormesh.runtime.node.EntityDecision.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Command;
import io.actormesh.fixtures.Ledger.Overdrawn;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.EntityResult;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.Test;

/** Tests the builder, and the functions of an entity without a node. */
class DurableEntityTest {

  private final DurableEntity<Command, Posted, Balance> ledger = Ledger.builder().build();
  private final Balance empty = ledger.emptyState("ann");

  @Test
  void commandYieldsItsEventsTheNextStateAndTheReply() {
    EntityResult<Posted, Balance> result = ledger.apply(empty, post("pay", 5));

    assertThat(result.events()).containsExactly(new Posted("pay", 5));
    assertThat(result.state().cents()).isEqualTo(5);
    assertThat(result.reply()).contains(StatusReply.success(result.state()));
    assertThat(ledger.apply(empty, new Ledger.Note("ann", "note")).reply()).isEmpty();
    assertThatThrownBy(() -> ledger.apply(empty, post("debit", -1))).isInstanceOf(Overdrawn.class);
  }

  @Test
  void resultShowsADeletionOrAnExpiry() {
    var baskets = Baskets.entity(Baskets.CONTRACT);
    Baskets.Count one = new Baskets.Count(1);
    ActorRef<Baskets.Count> replyTo = TestInbox.<Baskets.Count>create().getRef();

    var closed = baskets.apply(one, new Baskets.Close("a", replyTo));
    var held = baskets.apply(one, new Baskets.Hold("a", Duration.ofSeconds(-1), replyTo));

    assertThat(closed.deletes()).isTrue();
    assertThat(closed.events()).containsExactly(Baskets.CLOSED);
    assertThat(closed.reply()).contains(one);
    assertThat(closed.expiresAfter()).isEmpty();
    assertThat(held.deletes()).isFalse();
    assertThat(held.expiresAfter()).contains(Duration.ZERO);
    assertThat(held.expiryEvent()).contains(Baskets.EXPIRED);
  }

  @Test
  void deletionAndExpiryNeedAnEventAndExcludeEachOther() {
    EntityDecision<String, String, String> deletion = deleteAfter(persist("closed", next -> next));

    assertThatThrownBy(() -> deleteAfter(reply("ok"))).hasMessageContaining("without events");
    assertThatThrownBy(() -> expireAfter(reply("ok"), Duration.ZERO, "expired"))
        .hasMessageContaining("without events");
    assertThatThrownBy(() -> expireAfter(deletion, Duration.ZERO, "expired"))
        .hasMessageContaining("already deletes or expires");
    assertThatThrownBy(() -> expireAfter(deletion, Duration.ofSeconds(Long.MAX_VALUE), "expired"))
        .hasMessageContaining("at most 36500 days");
  }

  private static Ledger.Post post(String name, long cents) {
    return new Ledger.Post("ann", name, cents, TestInbox.<StatusReply<Balance>>create().getRef());
  }

  @Test
  void builderNamesWhatIsMissingOrInvalid() {
    var builder = DurableEntity.builder(Ledger.CONTRACT, Posted.class, Balance.class);

    assertThatThrownBy(builder::build).hasMessageContainingAll("ledger", "emptyState");
    assertThatThrownBy(builder.emptyState(id -> empty)::build).hasMessageContaining("fold");
    assertThatThrownBy(builder.fold(Balance::after)::build)
        .hasMessageContainingAll("Post", "Note", "Read");
    assertThatThrownBy(() -> DurableEntity.builder(Ledger.CONTRACT, Posted.class, long.class))
        .hasMessageContainingAll("stateType: long", "record");
    assertThatThrownBy(() -> DurableEntity.builder(Ledger.CONTRACT, List.class, Balance.class))
        .hasMessageContaining("eventType: java.util.List");
    assertThatThrownBy(() -> builder.fold(Balance::after))
        .hasMessageContaining("already has a fold");
    assertThatThrownBy(() -> builder.foldVersion(0)).hasMessageContaining("expected: >= 1");
    assertThatThrownBy(() -> builder.persistenceIdPrefix("")).hasMessageContaining("prefix");
    assertThatThrownBy(() -> builder.onOneWay(Ledger.Read.class, (state, read) -> List.of()))
        .hasMessageContaining("has a reply");
    assertThatThrownBy(
            () ->
                Ledger.builder()
                    .on(Ledger.Read.class, Ledger.Read::replyTo, (state, read) -> reply(state)))
        .hasMessageContaining("already has a handler");
  }

  record Look(String id, ActorRef<Balance> replyTo) {}

  @Test
  void servicesCannotSharePersistenceIds() {
    var other =
        DurableEntity.builder(ServiceContract.of("other", Look.class), Posted.class, Balance.class)
            .emptyState(id -> empty)
            .fold(Balance::after)
            .on(Look.class, Look::replyTo, (state, look) -> reply(state))
            .persistenceIdPrefix("ledger|")
            .build();
    MeshNodeBuilder node = MeshNode.builder().host(ledger, Placement.keyed("id"));
    assertThatThrownBy(() -> node.host(other, Placement.keyed("id")))
        .hasMessageContainingAll("ledger and other", "persistenceIdPrefix");
  }

  @Test
  void behaviorRunsAndRecoversInPekkosTestKit() {
    ActorTestKit actors =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(EventSourcedBehaviorTestKit.config()));
    try {
      EventSourcedBehaviorTestKit<Command, Posted, Balance> kit =
          EventSourcedBehaviorTestKit.create(
              actors.system(),
              ledger.behavior("ann"),
              EventSourcedBehaviorTestKit.disabledSerializationSettings());

      var result =
          kit.<StatusReply<Balance>>runCommand(
              replyTo -> new Ledger.Post("ann", "pay", 5, replyTo));

      assertThat(result.event()).isEqualTo(new Posted("pay", 5));
      assertThat(kit.restart().state()).isEqualTo(result.reply().getValue());
    } finally {
      actors.shutdownTestKit();
    }
  }
}
