package io.actormesh.it.checker;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.awaitility.Awaitility;

/** The components of a run, which the faults and the workloads share. Thread-safe. */
public final class Run implements AutoCloseable {

  /** The timeout of every wait, which allows for a heavily loaded machine. */
  public static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("checker.timeout", 180));

  private static final long MAX_POLL_MILLIS = 250;

  /** An action without a result. */
  public interface Action {
    void run() throws Exception;
  }

  private final Schedule schedule;
  private final SharedFiles files;
  private final Deployment deployment;
  private final Client client;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final ReadWriteLock pause = new ReentrantReadWriteLock(true);

  /** Creates a run. Closing it also closes the deployment. */
  Run(Schedule schedule, SharedFiles files, Deployment deployment) {
    this.schedule = schedule;
    this.files = files;
    this.deployment = deployment;
    this.client = new Client(deployment);
  }

  public Schedule schedule() {
    return schedule;
  }

  public SharedFiles files() {
    return files;
  }

  public Deployment deployment() {
    return deployment;
  }

  public Client client() {
    return client;
  }

  /** Starts an action, which is interrupted at the end of the run. */
  public Future<?> inBackground(Action action) {
    return threads.submit(
        () -> {
          action.run();
          return true;
        });
  }

  /** Runs actions concurrently, and waits for all of them. */
  public void inParallel(List<Action> actions) throws Exception {
    awaitAll(actions.stream().<Future<?>>map(this::inBackground).toList());
  }

  /** Runs an action while no client of any workload is in a round. */
  public void whileClientsPause(Action action) throws Exception {
    runLocked(pause.writeLock(), action);
  }

  void unlessPaused(Action round) throws Exception {
    runLocked(pause.readLock(), round);
  }

  private static void runLocked(Lock lock, Action action) throws Exception {
    lock.lockInterruptibly();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for background actions, each of which has its own timeouts, and rethrows a failure. */
  public static void awaitAll(List<Future<?>> actions) throws Exception {
    for (Future<?> action : actions) {
      try {
        action.get();
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof Error error) {
          throw error;
        }
        throw failed.getCause() instanceof Exception cause ? cause : failed;
      }
    }
  }

  /** Polls a condition immediately, and then at intervals that double from 10 ms to 250 ms. */
  static void await(String description, Callable<Boolean> condition) {
    Awaitility.await(description)
        .atMost(TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(
            (count, previous) ->
                Duration.ofMillis(Math.min(MAX_POLL_MILLIS, Math.max(10, 2 * previous.toMillis()))))
        .until(condition);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    deployment.close();
  }
}
