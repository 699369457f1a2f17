package io.actormesh.runtime.client;

import static io.actormesh.membership.InstanceState.READY;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.link.InboundCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the result of a call reaches a thread that waits for it. */
class MeshFutureTest {

  /** The blocking methods of a future. */
  enum Wait {
    JOIN,
    GET,
    TIMED_GET;

    Waiter start(CompletableFuture<?> future) {
      return Waiter.start(
          () ->
              switch (this) {
                case JOIN -> future.join();
                case GET -> future.get();
                case TIMED_GET -> future.get(1, MINUTES);
              });
    }
  }

  private record Waiter(Thread thread, FutureTask<Object> result) {

    /** Runs a task on a new thread, and returns when that thread has blocked. */
    static Waiter start(Callable<Object> task) {
      FutureTask<Object> result = new FutureTask<>(task);
      Thread thread = new Thread(result);
      thread.setDaemon(true);
      thread.start();
      await()
          .pollInterval(Duration.ofMillis(1))
          .until(
              () ->
                  thread.getState() == Thread.State.WAITING
                      || thread.getState() == Thread.State.TIMED_WAITING);
      return new Waiter(thread, result);
    }
  }

  private final MeshFuture<Object> future = futureOfCall();

  private static MeshFuture<Object> futureOfCall() {
    MeshFuture<Object> future = new MeshFuture<>(Runnable::run);
    future.onCancel(() -> {});
    return future;
  }

  @ParameterizedTest
  @EnumSource
  void waitingThreadCompletesTheFuture(Wait wait) throws Exception {
    Waiter waiter = wait.start(future);

    assertThat(future.tryHandOff(() -> future.complete(Thread.currentThread()))).isTrue();

    assertThat(waiter.result().get()).isSameAs(waiter.thread());
  }

  @ParameterizedTest
  @EnumSource
  void waitingThreadReceivesFailure(Wait wait) {
    Waiter waiter = wait.start(future);
    Exception failure = new IllegalStateException();

    assertThat(future.tryHandOff(() -> future.completeExceptionally(failure))).isTrue();

    assertThatThrownBy(waiter.result()::get).rootCause().isSameAs(failure);
  }

  @ParameterizedTest
  @EnumSource
  void cancellationEndsTheWait(Wait wait) {
    Waiter waiter = wait.start(future);

    future.cancel(false);

    assertThatThrownBy(waiter.result()::get).hasCauseInstanceOf(CancellationException.class);
    assertThat(future.tryHandOff(() -> {})).isFalse();
  }

  @Test
  void callbacksAreLeftToTheCallbackPool() throws Exception {
    Waiter waiter = Wait.JOIN.start(future);
    CompletableFuture<Void> all = CompletableFuture.allOf(future);

    assertThat(future.tryHandOff(() -> {})).isFalse();
    future.complete("reply");

    assertThat(waiter.result().get()).isEqualTo("reply");
    all.get();
  }

  @ParameterizedTest
  @EnumSource
  void waitingThreadRunsNoCallbackOfAnotherRequest(Wait wait) throws Exception {
    CompletableFuture<Thread> other = future.thenApply(reply -> Thread.currentThread());
    CompletableFuture<Waiter> started = new CompletableFuture<>();
    // Callbacks run in reverse order, so this one leaves the first to the woken thread.
    var unused = future.thenRun(() -> await().until(started.join().result()::isDone));
    started.complete(wait.start(future));

    future.complete("reply");

    assertThat(other.get()).isSameAs(Thread.currentThread());
  }

  @Test
  void timeoutCompletesOnTheExecutor() throws Exception {
    BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    CompletableFuture<String> timed =
        new MeshFuture<String>(tasks::add).completeOnTimeout("late", 1, MICROSECONDS);

    Runnable completion = tasks.take();
    assertThat(timed).isNotDone();
    completion.run();

    assertThat(timed).isCompletedWithValue("late");
  }

  @Test
  void everyWaitingThreadReceivesTheResult() throws Exception {
    Waiter first = Wait.JOIN.start(future);
    Waiter second = Wait.GET.start(future);

    assertThat(future.tryHandOff(() -> {})).isFalse();
    future.complete("reply");

    assertThat(first.result().get()).isEqualTo("reply");
    assertThat(second.result().get()).isEqualTo("reply");
  }

  @Test
  void threadThatTimedOutReceivesNoCompletion() {
    assertThatThrownBy(() -> future.get(1, MICROSECONDS)).isInstanceOf(TimeoutException.class);

    assertThat(future.tryHandOff(() -> {})).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"GET", "TIMED_GET"})
  void interruptedThreadReceivesNoCompletion(Wait wait) {
    Waiter waiter = wait.start(future);

    waiter.thread().interrupt();

    assertThatThrownBy(waiter.result()::get).hasCauseInstanceOf(InterruptedException.class);
    assertThat(future.tryHandOff(() -> {})).isFalse();
  }

  @Test
  void completionThatRacesWithTimeoutRunsOnceIfAcceptedAndOtherwiseNever() throws Exception {
    ExecutorService waiters = Executors.newSingleThreadExecutor();
    try {
      for (int round = 0; round < 500; round++) {
        MeshFuture<Object> raced = futureOfCall();
        AtomicInteger runs = new AtomicInteger();
        int micros = round % 20;
        Future<Object> waiting = waiters.submit(() -> getOrTimeOut(raced, micros));
        boolean accepted = false;
        while (!accepted && !waiting.isDone()) {
          accepted = raced.tryHandOff(() -> raced.complete(runs.incrementAndGet()));
        }

        assertThat(waiting.get()).isEqualTo(accepted ? 1 : "timeout");
        assertThat(runs).hasValue(accepted ? 1 : 0);
      }
    } finally {
      waiters.shutdownNow();
    }
  }

  private static Object getOrTimeOut(MeshFuture<Object> future, int micros) throws Exception {
    try {
      return future.get(micros, MICROSECONDS);
    } catch (TimeoutException e) {
      return "timeout";
    }
  }

  @Test
  void waitingThreadReceivesItsReplyWhileEveryCallbackThreadIsBlocked() throws Exception {
    ActorTestKit kit =
        ActorTestKit.create(
            ConfigFactory.parseString("pekko.actor.provider = local")
                .withFallback(ConfigFactory.load()));
    CompletableFuture<Void> release = new CompletableFuture<>();
    CountDownLatch blocked = new CountDownLatch(1);
    List<InboundCall> calls = new ArrayList<>();
    // These clients have one callback worker, which runs on the replying thread.
    try (TestClients caller =
        new TestClients(kit.system(), "").instances(READY).serve(calls::add)) {
      var unused =
          caller
              .call(Duration.ofSeconds(1))
              .thenRun(
                  () -> {
                    blocked.countDown();
                    release.join();
                  });
      Waiter waiter = Wait.JOIN.start(caller.call(Duration.ofSeconds(1)));
      Thread worker = new Thread(() -> TestClients.complete(calls.get(0), Optional.empty()));
      worker.start();
      blocked.await();

      TestClients.complete(calls.get(1), Optional.empty());

      assertThat(waiter.result().get()).isInstanceOf(TestContract.Done.class);
    } finally {
      release.complete(null);
      kit.shutdownTestKit();
    }
  }
}
