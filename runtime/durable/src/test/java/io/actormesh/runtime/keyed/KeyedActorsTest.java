package io.actormesh.runtime.keyed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.config.KeyedSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.FakeCall;
import io.actormesh.runtime.host.HostFixture;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.stream.LocalProducer;
import io.actormesh.runtime.time.Timers;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

class KeyedActorsTest {

  private static final int PARTITIONS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("tally", Command.class);

  sealed interface Command {}

  record Add(String id, int amount, ActorRef<Integer> replyTo) implements Command {}

  record Note(String id, int amount) implements Command {}

  /** A command that blocks the entity until the gate opens. */
  record Block(String id, ActorRef<Integer> replyTo) implements Command {}

  /** A command that returns a stream that stays open until the entity stops. */
  record Follow(String id, ActorRef<Source<Integer, NotUsed>> replyTo) implements Command {}

  record Fail(String id, ActorRef<Integer> replyTo) implements Command {}

  private final AtomicInteger clockReads = new AtomicInteger();
  private final HostFixture mesh = new HostFixture(HostFixture.CONFIG, this::readClock);
  private final List<String> startedKeys = new CopyOnWriteArrayList<>();
  private final List<String> stoppedKeys = new CopyOnWriteArrayList<>();
  private final CountDownLatch gate = new CountDownLatch(1);
  private final AtomicBoolean holdsLease = new AtomicBoolean(true);
  private final AtomicBoolean isBlocked = new AtomicBoolean();
  private final AtomicInteger lapsedChecks = new AtomicInteger();
  private PartitionOwnership ownership;

  /**
   * Selects a short idle timeout. In other tests, it would let a pause discard an actor's state.
   */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Passivates {}

  @BeforeEach
  void serve(TestInfo test) {
    boolean passivates = test.getTestMethod().orElseThrow().isAnnotationPresent(Passivates.class);
    ownership =
        new PartitionOwnership(
            "id",
            new KeyedSettings(PARTITIONS, passivates ? Duration.ofMillis(300) : TIMEOUT, 3, 4),
            () -> holdsLease.get() && lapsedChecks.getAndUpdate(left -> Math.max(0, left - 1)) == 0,
            false,
            Timers.system());
    for (int partition = 0; partition < PARTITIONS; partition++) {
      ownership.hold(partition);
    }
    KeyedActors.host(mesh.host, CONTRACT, ownership, this::tally, null)
        .toCompletableFuture()
        .join();
  }

  @AfterEach
  void close() {
    gate.countDown();
    mesh.close();
  }

  private long readClock() {
    clockReads.incrementAndGet();
    return Ticker.system().nowNanos();
  }

  private Behavior<Command> tally(String id) {
    startedKeys.add(id);
    return tally(id, 0);
  }

  private Behavior<Command> tally(String id, int sum) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Add.class,
            add -> {
              add.replyTo().tell(sum + add.amount());
              return tally(id, sum + add.amount());
            })
        .onMessage(Note.class, note -> tally(id, sum + note.amount()))
        .onMessage(
            Block.class,
            block -> {
              isBlocked.set(true);
              gate.await();
              block.replyTo().tell(sum);
              return Behaviors.same();
            })
        .onMessage(
            Follow.class,
            follow -> {
              follow.replyTo().tell(Source.single(sum).concat(Source.never()));
              return Behaviors.same();
            })
        .onMessage(
            Fail.class,
            fail -> {
              throw new IllegalStateException(id + " fails");
            })
        .onSignal(
            PostStop.class,
            stop -> {
              stoppedKeys.add(id);
              return Behaviors.same();
            })
        .build();
  }

  private FakeCall call(String operation, Command message) {
    return mesh.call(FakeCall.local(HostFixture.key(CONTRACT, operation), message));
  }

  private FakeCall add(String id) {
    return call("add", new Add(id, 1, mesh.kit.system().deadLetters()));
  }

  private FakeCall block(String id) {
    return call("block", new Block(id, mesh.kit.system().deadLetters()));
  }

  @Test
  void eachKeyHasOneActorThatRunsCallsInOrder() {
    FakeCall first = add("a");
    FakeCall second = add("a");
    FakeCall other = add("b");
    FakeCall oneWay = call("note", new Note("a", 5));
    FakeCall last = add("a");

    assertThat(List.of(first.awaitReply(), second.awaitReply(), other.awaitReply()))
        .containsExactly(1, 2, 1);
    assertThat(oneWay.await().kind()).isEqualTo("accepted");
    assertThat(last.awaitReply()).isEqualTo(8);
    assertThat(startedKeys).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void rejectsCallsForPartitionOfAnotherNode() {
    String id = "moved";
    ownership
        .release(HeldPartitions.partitionOf(id, PARTITIONS), TIMEOUT)
        .toCompletableFuture()
        .join();

    assertThat(add(id).awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(call("note", new Note(id, 1)).awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(add("").awaitRefusal()).isEqualTo(RefusalReason.BAD_KEY);
    assertThat(startedKeys).isEmpty();
  }

  @Test
  void callsWaitForExpectedPartitionAndRunInOrder() {
    int partition = HeldPartitions.partitionOf("next", PARTITIONS);
    ownership.release(partition, TIMEOUT).toCompletableFuture().join();
    ownership.expect(partition, TIMEOUT);
    List<FakeCall> early = IntStream.range(0, 4).mapToObj(i -> add("next")).toList();

    assertThat(add("next").awaitRefusal())
        .as("the wait queue is full")
        .isEqualTo(RefusalReason.DRAINING);
    assertThat(startedKeys).isEmpty();
    ownership.hold(partition);

    assertThat(early).map(FakeCall::awaitReply).containsExactly(1, 2, 3, 4);
  }

  @Test
  void rejectsWaitingCallsIfExpectedPartitionDoesNotArrive() {
    int partition = HeldPartitions.partitionOf("next", PARTITIONS);
    ownership.release(partition, TIMEOUT).toCompletableFuture().join();
    ownership.expect(partition, Duration.ofMillis(200));

    FakeCall oneWay = call("note", new Note("next", 1));

    assertThat(add("next").awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(oneWay.awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(startedKeys).isEmpty();
  }

  @Test
  void partitionIsReleasedAfterItsActorsStop() {
    FakeCall running = block("busy");
    await().until(isBlocked::get);
    var released = ownership.release(HeldPartitions.partitionOf("busy", PARTITIONS), TIMEOUT);
    assertThat(add("busy").awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(released.toCompletableFuture()).isNotDone();

    gate.countDown();

    assertThat(running.awaitReply()).isEqualTo(0);
    released.toCompletableFuture().join();
    assertThat(stoppedKeys).containsExactly("busy");
  }

  @Test
  void keysAreServedAfterUnusedActorsStop() {
    ownership.stopUnused(HeldPartitions.partitionOf("a", PARTITIONS)).toCompletableFuture().join();

    assertThat(add("a").awaitReply()).isEqualTo(1);
  }

  @Test
  void blockedKeyDoesNotDelayOtherKeys() {
    FakeCall blocked = block("busy");
    List<String> ids = IntStream.range(0, 40).mapToObj(i -> "k" + i).toList();

    List<FakeCall> all = ids.stream().map(this::add).toList();

    assertThat(all).allSatisfy(each -> assertThat(each.awaitReply()).isEqualTo(1));
    assertThat(blocked.end).isNotDone();
  }

  @Test
  void queuedCallsRunOnRestartedActor() {
    FakeCall running = block("a");
    FakeCall failing = call("fail", new Fail("a", mesh.kit.system().deadLetters()));
    FakeCall waiting = add("a");
    gate.countDown();

    assertThat(running.awaitReply()).isEqualTo(0);
    assertThat(failing.awaitRefusal()).isEqualTo(RefusalReason.FAILED);
    assertThat(waiting.awaitReply()).isEqualTo(1);
    assertThat(startedKeys).containsExactly("a", "a");
  }

  @Test
  void rejectsCallsOverPerKeyLimit() {
    for (int i = 0; i < 4; i++) {
      assertThat(block("busy").end).isNotDone();
    }
    FakeCall rejected = add("busy");

    assertThat(rejected.awaitRefusal()).isEqualTo(RefusalReason.QUEUE_FULL);
    assertThat(rejected.awaitLimit().name()).isEqualTo("keyed.calls-per-key");
  }

  @Test
  @Passivates
  void passivatesIdleAndExcessActors() {
    for (String id : List.of("a", "b", "c")) {
      assertThat(add(id).awaitReply()).isEqualTo(1);
    }
    assertThat(add("d").awaitReply()).isEqualTo(1);
    await().until(() -> stoppedKeys.contains("a"));

    await().until(() -> stoppedKeys.size() == 4);
    assertThat(add("a").awaitReply()).isEqualTo(1);
  }

  @Test
  @Passivates
  void looksForIdleActorsOnlyWhileThereAreAny() {
    for (int round = 1; round <= 2; round++) {
      int passivations = round;
      assertThat(add("a").awaitReply()).isEqualTo(1);
      await().until(() -> stoppedKeys.size() == passivations);

      // Each check reads the clock, and would run every 10 ms.
      await().during(Duration.ofMillis(200)).until(() -> clockReads.getAndSet(0) == 0);
    }
  }

  @Test
  @Passivates
  void openStreamPreventsPassivationAndFailsOnMove() {
    FakeCall followed = call("follow", new Follow("followed", mesh.kit.system().deadLetters()));
    var stream = ((LocalProducer) followed.await().value()).open();
    CompletableFuture<Done> read =
        stream.runWith(Sink.ignore(), mesh.kit.system()).toCompletableFuture();
    assertThat(add("other").awaitReply()).isEqualTo(1);

    await().until(() -> stoppedKeys.contains("other"));
    assertThat(stoppedKeys).doesNotContain("followed");

    ownership
        .release(HeldPartitions.partitionOf("followed", PARTITIONS), TIMEOUT)
        .toCompletableFuture()
        .join();
    assertThat(stoppedKeys).contains("followed");
    assertThat(read).failsWithin(TIMEOUT);
  }

  @Test
  void acceptedOneWayCallSurvivesABriefLapseOfTheLease() {
    FakeCall running = block("a");
    await().until(isBlocked::get);
    var unused = call("note", new Note("a", 5)).await();
    lapsedChecks.set(3);
    gate.countDown();

    assertThat(running.awaitReply()).isEqualTo(0);
    await().until(() -> lapsedChecks.get() == 0);
    assertThat(add("a").awaitReply()).isEqualTo(6);
  }

  @Test
  void blockedEntityOfAReleasedPartitionCountsUntilItHasTerminated() {
    var unusedCall = block("busy");
    await().until(isBlocked::get);
    var unused = ownership.release(HeldPartitions.partitionOf("busy", PARTITIONS), TIMEOUT);

    ownership.stopAllEntities();
    assertThat(ownership.hasEntities()).isTrue();
    gate.countDown();

    await().until(() -> !ownership.hasEntities());
    assertThat(stoppedKeys).containsExactly("busy");
  }

  @Test
  void noEntityStartsBetweenStopAndResume() {
    assertThat(add("a").awaitReply()).isEqualTo(1);

    ownership.stopAllEntities();
    await().until(() -> !ownership.hasEntities());
    assertThat(add("b").awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(startedKeys).containsExactly("a");

    ownership.resumeEntities();
    assertThat(add("a").awaitReply()).isEqualTo(1);
  }

  @Test
  void noCallStartsWithoutLease() {
    FakeCall running = block("a");
    FakeCall waiting = add("a");
    await().until(isBlocked::get);
    holdsLease.set(false);
    gate.countDown();

    assertThat(running.awaitReply()).isEqualTo(0);
    assertThat(waiting.awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
    assertThat(add("b").awaitRefusal()).isEqualTo(RefusalReason.DRAINING);
  }
}
