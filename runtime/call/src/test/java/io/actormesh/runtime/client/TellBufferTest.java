package io.actormesh.runtime.client;

import static io.actormesh.runtime.client.TellBuffer.MAX_PER_NODE;
import static io.actormesh.runtime.client.TellBuffer.MAX_PER_TARGET;
import static io.actormesh.runtime.client.TellBuffer.MAX_PER_TARGET_IN_RESERVE;
import static io.actormesh.runtime.client.TellBuffer.RESERVE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.BufferedMessage.Drop;
import io.actormesh.runtime.client.BufferedMessage.Target;
import io.actormesh.runtime.client.BufferedMessage.Turn;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TellBufferTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final VirtualTime time = new VirtualTime();
  private final TellBuffer buffer = new TellBuffer(time, task -> time.after(0, task), 1);
  private final List<Message> sent = new ArrayList<>();
  private final List<Drop> drops = new ArrayList<>();
  private boolean placementKnown = true;
  private BufferedMessage.Mode mode = BufferedMessage.Mode.WINDOWED;

  private Message add(String key) {
    Message message = new Message(key);
    buffer.add(message);
    return message;
  }

  private List<Message> add(String key, int count) {
    return Stream.generate(() -> add(key)).limit(count).toList();
  }

  private void deliver(Message message) {
    message.turn().end(BufferedMessage.Receipt.DELIVERED);
    time.advance(Duration.ZERO);
  }

  @Test
  void sendsNextMessageAfterDeliveryAndRetainsNothing() {
    List<Message> messages = add("a", 2);
    assertThat(sent).containsExactly(messages.get(0));

    messages.forEach(this::deliver);

    assertThat(sent).isEqualTo(messages);
    assertThat(buffer.hasMessages(messages.get(0).target())).isFalse();
    assertThat(time.pendingTimers()).isZero();
  }

  @Test
  void newMessageDoesNotOvertakeOneThatIsAboutToBeSent() {
    mode = BufferedMessage.Mode.UNORDERED;
    List<Message> messages = new ArrayList<>(add("a", TellQueue.STATELESS_WINDOW + 1));
    messages.get(0).turn().end(BufferedMessage.Receipt.DELIVERED);
    messages.get(1).turn().end(BufferedMessage.Receipt.DELIVERED);

    messages.add(add("a"));
    time.advance(Duration.ZERO);

    assertThat(sent).isEqualTo(messages);
  }

  @Test
  void retryKeepsItsPlaceAndADeliveredMessageIsNotRetried() {
    Message first = add("a");
    Message second = add("a");

    assertThat(first.turn().retry()).isTrue();
    time.advance(Duration.ofSeconds(1));
    deliver(first);

    assertThat(first.turn().retry()).isFalse();
    assertThat(sent).containsExactly(first, first, second);
  }

  @Test
  void retriesEndAtTheDeadline() {
    Message message = add("a");
    time.advance(TIMEOUT);
    assertThat(message.turn().retry()).isFalse();
  }

  @Test
  void burstDoesNotExpireWhileTheTargetMakesProgress() {
    List<Message> messages = add("a", 10);

    for (Message message : messages) {
      assertThat(message.deadline - time.nowNanos()).isEqualTo(TIMEOUT.toNanos());
      time.advance(TIMEOUT.minusSeconds(1));
      deliver(message);
    }

    assertThat(sent).isEqualTo(messages);
    assertThat(drops).isEmpty();
  }

  @Test
  void messagesForAStuckTargetExpireTogetherAndDelayNoOtherTarget() {
    Message stuck = add("a", 4).get(0);
    Message other = add("b");

    time.advance(TIMEOUT);

    assertThat(sent).containsExactly(stuck, other);
    assertThat(drops).containsExactly(Drop.EXPIRED, Drop.EXPIRED, Drop.EXPIRED);
  }

  @Test
  void fullTargetDropsNewMessagesUntilOneIsDelivered() {
    List<Message> messages = add("a", MAX_PER_TARGET + 1);
    deliver(messages.get(0));
    add("a");

    assertThat(drops).containsExactly(Drop.TARGET_FULL);
  }

  @Test
  void stuckTargetsLeaveTheReserveToOthers() {
    for (int key = 0; key < (MAX_PER_NODE - RESERVE) / MAX_PER_TARGET; key++) {
      add("stuck" + key, MAX_PER_TARGET);
    }

    add("a", MAX_PER_TARGET_IN_RESERVE + 1);
    assertThat(drops).containsExactly(Drop.NODE_FULL);

    for (int key = 0; key < RESERVE; key++) {
      add("small" + key);
    }
    assertThat(buffer.countAddedUntil(time.nowNanos())).isEqualTo(MAX_PER_NODE);
  }

  @Test
  void messagesKeepTheirOrderWhenTheirKeysBecomeKnown() {
    placementKnown = false;
    Message first = add("a");
    Message second = add("a");
    Message other = add("b");
    placementKnown = true;
    Message third = add("a");

    deliver(first);
    assertThat(sent).containsExactly(first, second, other);
    deliver(second);
    assertThat(sent).containsExactly(first, second, other, third);
  }

  @Test
  void closeDropsWaitingRetryingAndLaterMessages() {
    Message retrying = add("a", 2).get(0);
    assertThat(retrying.turn().retry()).isTrue();
    Message inFlight = add("b");

    buffer.close();
    add("c");
    time.advance(TIMEOUT);

    assertThat(inFlight.turn().retry()).isFalse();
    assertThat(sent).containsExactly(retrying, inFlight);
    assertThat(drops).containsExactly(Drop.STOPPED, Drop.STOPPED, Drop.STOPPED);
  }

  @Test
  void flushWaitsOnlyForEarlierMessages() {
    List<Message> messages = add("a", 3);
    CompletionStage<?> flushed = TellFlush.start(buffer, time, Duration.ofSeconds(20));

    for (Message message : messages) {
      time.advance(Duration.ofSeconds(4));
      add("a");
      assertThat(flushed).isNotDone();
      deliver(message);
    }

    time.advance(Duration.ofMillis(50));
    assertThat(flushed).isCompleted();
  }

  @Test
  void flushEndsAtItsTimeoutOrAfterFiveSecondsWithoutProgress() {
    add("a");
    CompletionStage<?> brief = TellFlush.start(buffer, time, Duration.ofSeconds(1));
    CompletionStage<?> patient = TellFlush.start(buffer, time, Duration.ofSeconds(20));

    time.advance(Duration.ofSeconds(1));
    assertThat(brief).isCompleted();
    assertThat(patient).isNotDone();
    time.advance(Duration.ofSeconds(4));
    assertThat(patient).isCompleted();
  }

  private final class Message implements BufferedMessage {
    private final String key;
    private @Nullable Turn turn;
    private long deadline;

    Message(String key) {
      this.key = key;
    }

    Turn turn() {
      return requireNonNull(turn);
    }

    @Override
    public Target target() {
      return new Target(null, "service", placementKnown ? key : null);
    }

    @Override
    public Mode mode() {
      return mode;
    }

    @Override
    public long deadlineNanos(long startNanos) {
      return startNanos + TIMEOUT.toNanos();
    }

    @Override
    public void send(Turn newTurn, long nowNanos, long deadlineNanos) {
      turn = newTurn;
      deadline = deadlineNanos;
      sent.add(this);
    }

    @Override
    public void drop(Drop reason, long nowNanos) {
      drops.add(reason);
    }
  }
}
