package io.actormesh.samples.storefront;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.reminder.Reminders;
import io.actormesh.samples.storefront.Carts.Contents;
import io.actormesh.testkit.MeshSerialization;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.testkit.javadsl.EventSourcedBehaviorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a single cart with Pekko's event sourcing test kit, without a mesh. */
class CartsTest {

  private static final ActorTestKit KIT =
      MeshSerialization.testKit(
          EventSourcedBehaviorTestKit.config(), Carts.CONTRACT, Carts.Event.class, Contents.class);

  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  private final List<String> reminders = new ArrayList<>();

  private final EventSourcedBehaviorTestKit<Carts.Command, Carts.Event, Contents> cart =
      EventSourcedBehaviorTestKit.create(
          KIT.system(), Carts.create("ann", new RecordingReminders(), InstantSource.fixed(NOW)));

  @BeforeEach
  void clearJournal() {
    cart.clear();
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private Contents put(String sku, int quantity) {
    return cart.<Contents>runCommand(replyTo -> new Carts.Put("ann", sku, quantity, replyTo))
        .reply();
  }

  @Test
  void putIsIdempotent() {
    put("mug", 2);
    put("lamp", 1);
    put("mug", 2);
    assertThat(put("lamp", 0)).isEqualTo(new Contents(Map.of("mug", 2)));
    assertThat(cart.restart().state()).isEqualTo(new Contents(Map.of("mug", 2)));
  }

  @Test
  void abandonedCartIsEmptiedOnExpiry() {
    put("mug", 2);
    assertThat(reminders).containsExactly("expiry at 2030-01-31T00:00:00Z");

    cart.<Done>runCommand(replyTo -> new Carts.Expire("ann", replyTo));

    assertThat(cart.getState()).isEqualTo(new Contents(Map.of()));
  }

  /** A {@link Reminders} stub that records the names and times of scheduled reminders. */
  private final class RecordingReminders implements Reminders<Carts.Command> {

    @Override
    public <R> CompletionStage<Done> at(
        String name, Instant time, Function<ActorRef<R>, ? extends Carts.Command> message) {
      reminders.add(name + " at " + time);
      return CompletableFuture.completedStage(Done.getInstance());
    }

    @Override
    public <R> CompletionStage<Done> every(
        String name, Duration interval, Function<ActorRef<R>, ? extends Carts.Command> message) {
      throw new UnsupportedOperationException(name);
    }

    @Override
    public CompletionStage<Done> cancel(String key, String name) {
      throw new UnsupportedOperationException(name);
    }
  }
}
