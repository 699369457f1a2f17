package io.actormesh.runtime.time;

import static java.time.Duration.ZERO;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.call.Ticker;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.Scheduler;
import org.apache.pekko.actor.SchedulerException;
import org.apache.pekko.actor.SchedulerTask;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.event.NoLogging$;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

/** The behavior that Pekko's scheduler and {@link TicklessScheduler} have in common. */
abstract class SchedulerContract {

  private static final Duration SHORT = Duration.ofMillis(15);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Ticker TICKER = Ticker.system();

  /** The ways to schedule a task. */
  enum Mode {
    ONCE,
    FIXED_DELAY,
    FIXED_RATE
  }

  private final List<Throwable> reported = new CopyOnWriteArrayList<>();
  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();
  private final AtomicInteger runs = new AtomicInteger();
  private final ExecutionContext direct =
      ExecutionContext.fromExecutor(Runnable::run, this::report);
  private Scheduler scheduler;

  abstract Scheduler create(Config config, LoggingAdapter log, ThreadFactory threads);

  @BeforeEach
  void start() {
    scheduler = create("");
  }

  @AfterEach
  void close() throws IOException {
    ((Closeable) scheduler).close();
  }

  @Test
  void taskNeverRunsEarly() throws InterruptedException {
    CountDownLatch done = new CountDownLatch(200);
    for (int i = 0; i < 200; i++) {
      long delayNanos = i * 250_000L + 1;
      long startNanos = TICKER.nowNanos();
      schedule(
          Mode.ONCE,
          Duration.ofNanos(delayNanos),
          () -> {
            if (TICKER.nowNanos() - startNanos >= delayNanos) {
              done.countDown();
            }
          });
    }

    assertThat(done.await(30, SECONDS)).isTrue();
  }

  @Test
  void tasksWithEqualDelaysRunInOrder() {
    schedule(Mode.ONCE, HOUR, () -> {});
    List<Integer> order = new CopyOnWriteArrayList<>();
    List<Integer> expected = IntStream.range(0, 100).boxed().toList();

    expected.forEach(i -> schedule(Mode.ONCE, SHORT, () -> order.add(i)));

    await().pollInterval(SHORT).until(() -> order.size() == 100);
    assertThat(order).isEqualTo(expected);
  }

  @Test
  void taskWithoutDelayIsPassedToItsExecutorImmediately() {
    List<Runnable> submitted = new ArrayList<>();
    ExecutionContext executor = ExecutionContext.fromExecutor(submitted::add);

    Cancellable task = scheduler.scheduleOnce(ZERO, runs::incrementAndGet, executor);
    scheduler.scheduleOnce(HOUR.negated(), runs::incrementAndGet, executor);
    scheduler.scheduleAtFixedRate(ZERO, HOUR, runs::incrementAndGet, executor);

    assertThat(submitted).hasSize(3);
    assertThat(runs).hasValue(0);
    assertThat(task.cancel()).isFalse();
    assertThat(task.isCancelled()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void onlyTheFirstCancellationSucceeds(Mode mode) {
    Cancellable task = schedule(mode, HOUR, () -> {});

    assertThat(task.isCancelled()).isFalse();
    assertThat(task.cancel()).isTrue();
    assertThat(task.cancel()).isFalse();
    assertThat(task.isCancelled()).isTrue();
  }

  @Test
  void cancellationReleasesTheTask() {
    Runnable runnable = runs::incrementAndGet;
    WeakReference<Runnable> reference = new WeakReference<>(runnable);
    Cancellable task = schedule(Mode.ONCE, HOUR, runnable);
    runnable = null;
    awaitLaterTask();

    task.cancel();

    await()
        .until(
            () -> {
              System.gc();
              return reference.get() == null;
            });
    assertThat(task.isCancelled()).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void cancellationInvokesTheCallback(Mode mode) {
    SchedulerTask task =
        new SchedulerTask() {
          @Override
          public void run() {}

          @Override
          public void cancelled() {
            runs.incrementAndGet();
          }
        };

    schedule(mode, HOUR, task).cancel();

    assertThat(runs).hasValue(1);
  }

  @Test
  void concurrentTasksEitherRunOnceOrAreCanceled() throws InterruptedException {
    AtomicInteger canceled = new AtomicInteger();
    Runnable producer =
        () -> {
          Cancellable previous = schedule(Mode.ONCE, SHORT, runs::incrementAndGet);
          for (int i = 1; i < 20_000; i++) {
            Cancellable task = schedule(Mode.ONCE, SHORT, runs::incrementAndGet);
            if (i % 2 == 0 && previous.cancel()) {
              canceled.incrementAndGet();
            }
            previous = task;
          }
        };
    List<Thread> producers = IntStream.range(0, 4).mapToObj(i -> new Thread(producer)).toList();

    producers.forEach(Thread::start);
    for (Thread thread : producers) {
      thread.join(30_000);
    }
    awaitLaterTask();

    assertThat(runs.get() + canceled.get()).isEqualTo(80_000);
  }

  @Test
  void fixedDelayIsCountedFromTheEndOfEachRun() {
    List<Long> times = new CopyOnWriteArrayList<>();

    schedule(Mode.FIXED_DELAY, SHORT, () -> times.add(TICKER.nowNanos()));

    await().until(() -> times.size() >= 4);
    for (int i = 1; i < 4; i++) {
      assertThat(times.get(i) - times.get(i - 1)).isGreaterThanOrEqualTo(SHORT.toNanos());
    }
  }

  @Test
  void fixedRateWaitsForTheCurrentRunAndThenCatchesUp() {
    List<Runnable> submitted = new CopyOnWriteArrayList<>();
    Duration interval = Duration.ofMillis(100);
    scheduler.scheduleAtFixedRate(
        ZERO, interval, runs::incrementAndGet, ExecutionContext.fromExecutor(submitted::add));
    awaitTask(interval.multipliedBy(2));
    assertThat(submitted).hasSize(1);

    submitted.get(0).run();
    awaitTask(interval.dividedBy(2));

    assertThat(submitted).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"FIXED_DELAY", "FIXED_RATE"})
  void repeatingTaskCanCancelItself(Mode mode) {
    CompletableFuture<Cancellable> self = new CompletableFuture<>();
    AtomicInteger canceledRuns = new AtomicInteger();
    self.complete(
        schedule(
            mode,
            SHORT,
            () -> {
              if (runs.incrementAndGet() >= 3 && self.isDone()) {
                self.join().cancel();
                canceledRuns.incrementAndGet();
              }
            }));

    await().until(() -> canceledRuns.get() > 0);
    awaitLaterTask();

    assertThat(canceledRuns).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void exceptionIsReportedAndEndsOnlyItsTask(Mode mode) {
    RuntimeException failure = new IllegalStateException("failed");
    schedule(
        mode,
        SHORT,
        () -> {
          throw failure;
        });

    await().until(() -> !reported.isEmpty());
    awaitLaterTask();

    assertThat(reported).containsExactly(failure);
  }

  @ParameterizedTest
  @EnumSource(names = {"FIXED_DELAY", "FIXED_RATE"})
  void repeatingTaskEndsSilentlyWhenItsRecipientHasTerminated(Mode mode) {
    schedule(
        mode,
        SHORT,
        () -> {
          runs.incrementAndGet();
          throw new SchedulerException("terminated");
        });

    await().until(() -> runs.get() > 0);
    awaitLaterTask();

    assertThat(runs).hasValue(1);
    assertThat(reported).isEmpty();
  }

  @Test
  void rejectionIsReportedToTheExecutor() {
    ExecutionContext rejecting =
        ExecutionContext.fromExecutor(
            task -> {
              throw new RejectedExecutionException();
            },
            this::report);

    scheduler.scheduleOnce(SHORT, () -> {}, rejecting);
    awaitLaterTask();

    assertThat(reported).singleElement().isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void fatalErrorReachesTheUncaughtExceptionHandlerAndLaterTasksRun() {
    Error fatal = new LinkageError("fatal");
    schedule(
        Mode.ONCE,
        SHORT,
        () -> {
          throw fatal;
        });

    await().until(() -> uncaught.contains(fatal));
    awaitLaterTask();
  }

  @Test
  void closeRunsOnlyThePendingTasksThatRequestIt() throws IOException {
    List<String> ran = new CopyOnWriteArrayList<>();
    Scheduler.TaskRunOnClose failing =
        () -> {
          throw new IllegalStateException("failed");
        };
    schedule(Mode.ONCE, HOUR, failing);
    schedule(Mode.ONCE, HOUR, (Scheduler.TaskRunOnClose) () -> ran.add("old"));
    awaitLaterTask();
    schedule(Mode.ONCE, HOUR, (Scheduler.TaskRunOnClose) () -> ran.add("new"));
    schedule(Mode.ONCE, HOUR, (Scheduler.TaskRunOnClose) () -> ran.add("canceled")).cancel();
    schedule(Mode.ONCE, HOUR, () -> ran.add("plain"));

    close();
    close();

    assertThat(ran).containsExactlyInAnyOrder("old", "new");
    await().until(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  @ParameterizedTest
  @EnumSource
  void closedSchedulerRejectsTasks(Mode mode) throws IOException {
    close();

    assertThatIllegalStateException()
        .isThrownBy(() -> schedule(mode, HOUR, () -> {}))
        .withMessage("cannot enqueue after timer shutdown")
        .withCauseInstanceOf(SchedulerException.class);
  }

  @ParameterizedTest
  @EnumSource
  void maximumDelayIsTheLargestIntNumberOfTicks(Mode mode) {
    Duration max = Duration.ofMillis(10).multipliedBy(Integer.MAX_VALUE);

    assertThat(schedule(mode, max, () -> {}).cancel()).isTrue();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> schedule(mode, max.plusNanos(1), () -> {}))
        .withMessageContaining("maximum delay");
  }

  @ParameterizedTest
  @EnumSource(names = {"FIXED_DELAY", "FIXED_RATE"})
  void intervalMustBePositive(Mode mode) {
    assertThatIllegalArgumentException().isThrownBy(() -> schedule(mode, ZERO, () -> {}));
  }

  @Test
  void tickDurationDeterminesTheMaximumFrequency() throws IOException {
    assertThat(scheduler.maxFrequency()).isEqualTo(100);
    close();
    scheduler = create("tick-duration = 50ms");
    assertThat(scheduler.maxFrequency()).isEqualTo(20);
    close();
    scheduler = create("tick-duration = 100us, error-on-tick-duration-verification-failed = off");
    assertThat(scheduler.maxFrequency()).isEqualTo(1000);
  }

  @Test
  void invalidSettingsFailTheStartup() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> create("tick-duration = 100us"))
        .withMessageContaining("tick-duration");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> create("ticks-per-wheel = 100"))
        .withMessageContaining("ticks-per-wheel");
  }

  private Scheduler create(String settings) {
    Config config =
        ConfigFactory.parseString(settings)
            .atPath("pekko.scheduler")
            .withFallback(ConfigFactory.defaultReference());
    return create(config, NoLogging$.MODULE$, this::newThread);
  }

  private BoxedUnit report(Throwable failure) {
    reported.add(failure);
    return BoxedUnit.UNIT;
  }

  private Thread newThread(Runnable task) {
    Thread thread = new Thread(task);
    thread.setDaemon(true);
    thread.setUncaughtExceptionHandler((failed, e) -> uncaught.add(e));
    threads.add(thread);
    return thread;
  }

  private Cancellable schedule(Mode mode, Duration delay, Runnable task) {
    return switch (mode) {
      case ONCE -> scheduler.scheduleOnce(delay, task, direct);
      case FIXED_DELAY -> scheduler.scheduleWithFixedDelay(delay, delay, task, direct);
      case FIXED_RATE -> scheduler.scheduleAtFixedRate(delay, delay, task, direct);
    };
  }

  /** Waits until all tasks that have been scheduled with a short delay have run. */
  private void awaitLaterTask() {
    awaitTask(SHORT.multipliedBy(3));
  }

  private void awaitTask(Duration delay) {
    CompletableFuture<Boolean> ran = new CompletableFuture<>();
    schedule(Mode.ONCE, delay, () -> ran.complete(true));
    assertThat(ran).succeedsWithin(30, SECONDS);
  }
}
