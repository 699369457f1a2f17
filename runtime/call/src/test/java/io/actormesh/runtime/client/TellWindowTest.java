package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.OrderGate;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs both ends of the window over a simulated network, in virtual time. */
class TellWindowTest {
  private static final long ONE_WAY_NANOS = Duration.ofMillis(1).toNanos();
  private static final int MESSAGES = 2_000;

  private final VirtualTime time = new VirtualTime();
  private final TellBuffer buffer = new TellBuffer(time, task -> time.after(0, task), 1);
  private final Random random = new Random(0);
  private final List<Integer> received = new ArrayList<>();
  private final Set<Integer> unconfirmed = new HashSet<>();
  private final List<OrderGate> hosts = List.of(new OrderGate(), new OrderGate(), new OrderGate());

  /** The index of the host that has the entity. The last one is of a release without windows. */
  private int owner;

  private double faultRate;
  private long handlerNanos;
  private int inFlight;
  private int mostInFlight;
  private int transmissions;

  @Test
  void burstTakesFewRoundTrips() {
    send(MESSAGES);
    run(Duration.ofMillis(40));

    assertThat(received).hasSize(MESSAGES).isSorted();
    assertThat(transmissions).isEqualTo(MESSAGES);
    assertThat(mostInFlight).isEqualTo(TellWindow.MAX_SIZE);
  }

  @Test
  void olderHostReceivesOneMessageAtATime() {
    owner = 2;
    send(100);
    run(Duration.ofSeconds(1));

    assertThat(received).hasSize(100).isSorted();
    assertThat(mostInFlight).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 100, 500, 3_000})
  void messagesForASlowActorWaitOnTheSender(int millis) {
    handlerNanos = Duration.ofMillis(millis).toNanos();
    send(100);
    run(Duration.ofMillis(120L * millis));

    assertThat(received).hasSize(100).isSorted();
    assertThat(transmissions).isEqualTo(100);
    assertThat(mostInFlight).isLessThan(25);
  }

  @Test
  void messagesReturnFromAnActorThatStalls() {
    send(MESSAGES);
    run(Duration.ofMillis(20));
    handlerNanos = Duration.ofSeconds(5).toNanos();
    run(Duration.ofSeconds(2));
    assertThat(inFlight).isEqualTo(1);

    handlerNanos = 0;
    run(Duration.ofSeconds(5));
    assertThat(received).hasSize(MESSAGES).isSorted();
  }

  @RepeatedTest(50)
  void movesRejectionsAndLossesNeitherReorderNorDuplicate(RepetitionInfo repetition) {
    random.setSeed(repetition.getCurrentRepetition());
    faultRate = repetition.getCurrentRepetition() % 2 == 0 ? 0.02 : 0.002;
    handlerNanos = random.nextInt(200_000);
    send(MESSAGES);
    run(Duration.ofSeconds(60));

    assertThat(received).isSorted().doesNotHaveDuplicates().hasSizeGreaterThan(MESSAGES * 3 / 4);
    unconfirmed.addAll(received);
    assertThat(unconfirmed).as("messages that have arrived or were reported").hasSize(MESSAGES);
    assertThat(hosts).noneMatch(host -> host.sweep(time.nowNanos()));
  }

  private void send(int count) {
    IntStream.range(0, count).forEach(id -> buffer.add(new Message(id)));
  }

  private void run(Duration duration) {
    for (long millis = 0; millis < duration.toMillis(); millis += 10) {
      time.advance(Duration.ofMillis(10));
      hosts.forEach(host -> host.sweep(time.nowNanos()));
    }
  }

  private boolean fault() {
    return random.nextDouble() < faultRate;
  }

  private final class Message implements BufferedMessage {
    private final int id;

    Message(int id) {
      this.id = id;
    }

    @Override
    public Target target() {
      return new Target(null, "service", "key");
    }

    @Override
    public Mode mode() {
      return Mode.WINDOWED;
    }

    @Override
    public long deadlineNanos(long startNanos) {
      return startNanos + Duration.ofMinutes(5).toNanos();
    }

    @Override
    public void drop(Drop reason, long nowNanos) {
      throw new AssertionError(id + " was dropped: " + reason);
    }

    @Override
    public void send(Turn turn, long nowNanos, long deadlineNanos) {
      transmissions++;
      mostInFlight = Math.max(mostInFlight, ++inFlight);
      int host = owner;
      owner = fault() ? random.nextInt(hosts.size()) : owner;
      if (fault()) {
        lose(turn);
      } else if (host == 2 && turn.order().previous() != 0) {
        refuse(turn);
      } else {
        // A message that is sent in chunks can be overtaken.
        time.after(fault() ? 3 * ONE_WAY_NANOS : ONE_WAY_NANOS, () -> arrive(turn, host));
      }
    }

    private void arrive(Turn turn, int host) {
      hosts
          .get(host)
          .offer(
              turn.order(),
              time.nowNanos(),
              () -> time.after(handlerNanos, () -> handle(turn, host)),
              () -> refuse(turn));
    }

    private void handle(Turn turn, int host) {
      if (host != owner || fault()) {
        refuse(turn);
      } else {
        received.add(id);
        if (fault()) {
          lose(turn);
        } else {
          respond(() -> turn.end(host == 2 ? Receipt.DELIVERED : Receipt.DELIVERED_IN_ORDER));
        }
        hosts.get(host).onDelivered(turn.order(), time.nowNanos());
      }
      hosts.get(host).onEnded(turn.order());
    }

    private void lose(Turn turn) {
      unconfirmed.add(id);
      respond(() -> turn.end(Receipt.UNCONFIRMED));
    }

    private void refuse(Turn turn) {
      respond(
          () -> assertThat(turn.order().previous() == 0 ? turn.retry() : turn.requeue()).isTrue());
    }

    private void respond(Runnable outcome) {
      time.after(
          ONE_WAY_NANOS,
          () -> {
            inFlight--;
            outcome.run();
          });
    }
  }
}
