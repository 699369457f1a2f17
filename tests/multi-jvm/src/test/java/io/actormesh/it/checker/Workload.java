package io.actormesh.it.checker;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;

/**
 * The services, the clients and the verifiers of one feature. A subclass has a public constructor
 * with a {@link Run}, and a public nested class {@code Services} that implements {@link
 * Application}. {@code FaultScheduleTest.WORKLOADS} lists the subclasses.
 *
 * <p>{@code Services} also runs on the previous release. It must therefore use only that release's
 * API, and no static field of the enclosing class.
 *
 * <p>The {@link Checker} calls each hook of all workloads concurrently. For each fault, it calls
 * {@link #before}, the hooks that the {@link Fault} names, {@link #after} and {@link
 * #awaitProgress}. A workload that throws gets no further faults, but is still verified.
 */
public abstract class Workload implements AutoCloseable {

  /** The requests that a client sends between two pauses. */
  public interface Round {
    void run(Random random) throws Exception;
  }

  protected final Run run;

  private final List<ClientLoop> clients = new CopyOnWriteArrayList<>();
  private final List<Future<?>> loops = new CopyOnWriteArrayList<>();
  private volatile boolean stopped;

  protected Workload(Run run) {
    this.run = run;
  }

  /** Returns the HOCON settings that the services need. */
  protected String settings() {
    return "";
  }

  /** Prepares the data, and starts the clients with {@link #addClient}. */
  protected abstract void start() throws Exception;

  protected void before(Fault fault) throws Exception {}

  /** Brings work into the state in which the fault must hit it, on the nodes that will be lost. */
  protected void interrupt(Fault fault, List<JvmNode> victims) throws Exception {}

  protected void during(Fault fault) throws Exception {}

  protected void after(Fault fault) throws Exception {}

  /** Waits until each client has completed a round that began after this call. */
  protected void awaitProgress() throws Exception {
    long since = System.nanoTime();
    wakeClients();
    await(
        "a new round of each client",
        () -> clients.stream().allMatch(client -> client.lastRoundStart - since > 0));
  }

  /** Waits until the accepted work has ended. The clients have stopped. */
  protected void finish() throws Exception {}

  /** Adds a verdict for each guarantee. A verifier must reject an empty history. */
  protected abstract void verify(Verdicts verdicts) throws Exception;

  @Override
  public void close() {}

  /** Starts a thread that repeats a round, with random pauses of up to {@code maxPause}. */
  protected final void addClient(Duration maxPause, Round round) {
    int seed = (name() + clients.size()).hashCode();
    ClientLoop client = new ClientLoop(new Random(run.schedule().seed() + seed), maxPause, round);
    clients.add(client);
    loops.add(run.inBackground(client::runUntilStopped));
  }

  /** Waits for a condition, and fails immediately if a client has failed. */
  public final void await(String description, Callable<Boolean> condition) {
    Run.await(
        description,
        () -> {
          for (Future<?> loop : loops) {
            if (loop.isDone()) {
              loop.get();
            }
          }
          return condition.call();
        });
  }

  final String name() {
    return getClass().getSimpleName();
  }

  /** Makes each client start its next round without a pause. */
  final void wakeClients() {
    clients.forEach(client -> client.wakeUp.release());
  }

  /** Lets the clients complete their rounds, and rethrows the failure of a client. */
  final void stopClients() throws Exception {
    stopped = true;
    wakeClients();
    List<Future<?>> running = List.copyOf(loops);
    loops.clear();
    Run.awaitAll(running);
  }

  private final class ClientLoop {
    final Semaphore wakeUp = new Semaphore(0);
    final Random random;
    final Duration maxPause;
    final Round round;

    /** The time at which the last completed round began. */
    volatile long lastRoundStart = System.nanoTime();

    ClientLoop(Random random, Duration maxPause, Round round) {
      this.random = random;
      this.maxPause = maxPause;
      this.round = round;
    }

    void runUntilStopped() throws Exception {
      while (!stopped) {
        long start = System.nanoTime();
        run.unlessPaused(() -> round.run(random));
        lastRoundStart = start;
        if (wakeUp.tryAcquire(random.nextLong(maxPause.toMillis()), MILLISECONDS)) {
          wakeUp.drainPermits();
        }
      }
    }
  }
}
