package io.actormesh.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A singleton test service that records whether two of its instances ever ran at the same time. */
final class Till {

  static final ServiceContract<Command> CONTRACT =
      ServiceContract.builder("till", Command.class).build();

  sealed interface Command {}

  record Pay(int amount, ActorRef<Total> replyTo) implements Command {}

  record Total(int sum, int place, int incarnation, long token) {}

  private static final AtomicInteger INCARNATIONS = new AtomicInteger();

  /**
   * The running incarnations, in the order in which they started. If an incarnation starts while
   * this list is not empty, an overlap is recorded.
   */
  private static final List<Integer> RUNNING = new CopyOnWriteArrayList<>();

  private static final List<String> OVERLAPS = new CopyOnWriteArrayList<>();

  private Till() {}

  static Behavior<Command> create(int nodeIndex, long token) {
    int incarnation = INCARNATIONS.incrementAndGet();
    recordStart(incarnation);
    return serving(nodeIndex, incarnation, token, 0);
  }

  private static Behavior<Command> serving(int nodeIndex, int incarnation, long token, int sum) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Pay.class,
            pay -> {
              int total = sum + pay.amount();
              pay.replyTo().tell(new Total(total, nodeIndex, incarnation, token));
              return serving(nodeIndex, incarnation, token, total);
            })
        .onSignal(
            PostStop.class,
            stop -> {
              RUNNING.remove((Integer) incarnation);
              return Behaviors.same();
            })
        .build();
  }

  private static synchronized void recordStart(int incarnation) {
    if (!RUNNING.isEmpty()) {
      OVERLAPS.add(
          incarnation + " started while " + new ArrayList<>(RUNNING) + " was still running");
    }
    RUNNING.add(incarnation);
  }

  /**
   * Marks an instance as stopped after its node was killed, because the instance does not receive
   * {@code PostStop} in that case.
   */
  static void markCrashed(int incarnation) {
    RUNNING.remove((Integer) incarnation);
  }

  static void assertNoOverlap() {
    assertThat(OVERLAPS).isEmpty();
  }
}
