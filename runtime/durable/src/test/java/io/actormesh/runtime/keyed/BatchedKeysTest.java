package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests keyed actors with a frozen host clock. Every measured run time is zero, so all actors are
 * batched on one thread.
 */
class BatchedKeysTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("quick", Command.class);

  sealed interface Command {}

  record Say(String id, ActorRef<String> replyTo) implements Command {}

  private final AtomicLong now = new AtomicLong(Ticker.system().nowNanos());
  private final HostFixture mesh = new HostFixture(HostFixture.CONFIG, now::get);
  private final CountDownLatch blockingStarted = new CountDownLatch(1);
  private final CountDownLatch gate = new CountDownLatch(1);

  @AfterEach
  void close() {
    gate.countDown();
    mesh.close();
  }

  private Behavior<Command> echo(String id) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Say.class,
            say -> {
              if (id.equals("blocked")) {
                blockingStarted.countDown();
                gate.await();
              }
              say.replyTo().tell(id);
              return Behaviors.same();
            })
        .build();
  }

  private FakeCall say(String id) {
    Say say = new Say(id, mesh.kit.system().deadLetters());
    return mesh.call(FakeCall.local(HostFixture.key(CONTRACT, "say"), say));
  }

  @Test
  void sweepResumesOtherKeysWhenOneKeyBlocks() throws InterruptedException {
    KeyedSettings settings = new KeyedSettings(1, Duration.ofHours(1), 10, 10);
    PartitionOwnership ownership =
        new PartitionOwnership("id", settings, () -> true, false, Timers.system());
    ownership.hold(0);
    KeyedActors.host(mesh.host, CONTRACT, ownership, this::echo, null).toCompletableFuture().join();
    assertThat(say("other").awaitReply()).isEqualTo("other");
    FakeCall blocked = say("blocked");
    assertThat(blockingStarted.await(20, TimeUnit.SECONDS)).isTrue();

    FakeCall behind = say("other");
    now.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));

    assertThat(behind.awaitReply()).isEqualTo("other");
    assertThat(blocked.end).isNotDone();
  }
}
