package io.actormesh.it.checker;

import static io.actormesh.it.checker.Deployment.TIMEOUT;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.toSet;

import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.checker.History.Write;
import io.actormesh.runtime.failure.FailureCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * The clients of the checker, with one thread for each account. A client repeats each write with
 * the same idempotency key until it is acknowledged. It writes in bursts, so that several events of
 * its account are pending together, and reads the view after each burst. Thread-safe.
 */
final class Workload implements AutoCloseable {

  static final int ACCOUNTS = 10;

  private static final int MAX_BURST = 5;
  private static final int MAX_PAUSE_MILLIS = 2_000;
  private static final int RETRY_DELAY_MILLIS = 250;

  /** A write and everything that its client has observed. */
  final class TrackedWrite {
    final String id = "w" + lastId.incrementAndGet();
    final String account;
    private final AtomicInteger requests = new AtomicInteger();
    private final List<Long> replies = new CopyOnWriteArrayList<>();
    private final Set<Fault> faults = ConcurrentHashMap.newKeySet();
    private volatile boolean acknowledged;
    private volatile boolean staleRead;

    private TrackedWrite(String account) {
      this.account = account;
    }

    /** Sends one request, and returns whether the mesh confirmed that the write is applied. */
    boolean send() throws IOException, InterruptedException {
      faults.addAll(activeFaults);
      requests.incrementAndGet();
      Response response = client.deposit(account, id);
      faults.addAll(activeFaults);
      if (response.ok()) {
        replies.add(response.json().path("sequenceNumber").asLong());
      } else if (!response.code().equals(FailureCode.REPLY_LOST.code())) {
        if (response.status() == 400 || response.status() == 422) {
          throw new AssertionError("The mesh rejected " + id + ": " + response);
        }
        return false;
      }
      acknowledged = true;
      return true;
    }

    void sendUntilAcknowledged() throws IOException, InterruptedException {
      long deadline = System.nanoTime() + TIMEOUT.multipliedBy(2).toNanos();
      while (!send()) {
        if (System.nanoTime() - deadline > 0) {
          throw new AssertionError(id + " was never acknowledged. Errors: " + client.errors());
        }
        Thread.sleep(RETRY_DELAY_MILLIS);
      }
    }

    private void readOwnWrite() throws InterruptedException {
      Response row = client.statement(account);
      if (row.ok()) {
        viewReads.incrementAndGet();
        staleRead = !List.of(row.body().split(" ", -1)).contains(id);
      }
    }
  }

  /** The faults that are currently injected. */
  final Set<Fault> activeFaults = ConcurrentHashMap.newKeySet();

  private final Client client;
  private final Random random;
  private final AtomicInteger lastId = new AtomicInteger();
  private final AtomicInteger viewReads = new AtomicInteger();
  private final List<TrackedWrite> writes = new CopyOnWriteArrayList<>();
  private final ReadWriteLock pause = new ReentrantReadWriteLock(true);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private final List<Semaphore> wakeUps = new CopyOnWriteArrayList<>();
  private volatile boolean stopped;

  Workload(Client client, Random random) {
    this.client = client;
    this.random = random;
  }

  void start() {
    for (int i = 0; i < ACCOUNTS; i++) {
      String account = "account" + i;
      Random own = new Random(random.nextLong());
      Semaphore wakeUp = new Semaphore(0);
      wakeUps.add(wakeUp);
      clients.add(threads.submit(() -> runClient(account, own, wakeUp)));
    }
  }

  private boolean runClient(String account, Random own, Semaphore wakeUp) throws Exception {
    while (!stopped) {
      pause.readLock().lock();
      try {
        for (int remaining = own.nextInt(MAX_BURST); remaining > 0; remaining--) {
          write(account);
        }
        TrackedWrite last = write(account);
        last.readOwnWrite();
        if (own.nextInt(3) == 0) {
          // This repeat simulates a client that lost the response.
          last.sendUntilAcknowledged();
        }
      } finally {
        pause.readLock().unlock();
      }
      var unused = wakeUp.tryAcquire(own.nextInt(MAX_PAUSE_MILLIS), MILLISECONDS);
    }
    return true;
  }

  /** Makes each client start its next burst without a pause. */
  void wakeClients() {
    wakeUps.forEach(Semaphore::release);
  }

  /** Creates a write without sending it. The writes of one account must not overlap. */
  TrackedWrite prepare(String account) {
    TrackedWrite write = new TrackedWrite(account);
    writes.add(write);
    return write;
  }

  TrackedWrite write(String account) throws IOException, InterruptedException {
    TrackedWrite write = prepare(account);
    write.sendUntilAcknowledged();
    return write;
  }

  /** Repeats randomly chosen acknowledged writes, whose keys the mesh must still know. */
  void repeatEarlierWrites(int count) throws IOException, InterruptedException {
    List<TrackedWrite> earlier = new ArrayList<>(writes);
    earlier.removeIf(write -> !write.acknowledged);
    Collections.shuffle(earlier, new Random(random.nextLong()));
    for (TrackedWrite write : earlier.subList(0, Math.min(count, earlier.size()))) {
      write.sendUntilAcknowledged();
    }
  }

  /** Runs an action while no client has a request in flight. */
  <T> T whilePaused(Callable<T> action) throws Exception {
    pause.writeLock().lock();
    try {
      return action.call();
    } finally {
      pause.writeLock().unlock();
    }
  }

  /** Returns the IDs of all writes that have been created. */
  Set<String> writeIds() {
    return writes.stream().map(write -> write.id).collect(toSet());
  }

  int viewReads() {
    return viewReads.get();
  }

  /** Rethrows the failure of a client, if one has failed. */
  void checkClients() throws Exception {
    for (Future<?> each : clients) {
      if (each.isDone()) {
        each.get();
      }
    }
  }

  /** Stops the clients after their current burst, and returns all writes. */
  List<Write> stop() throws Exception {
    stopped = true;
    wakeClients();
    for (Future<?> each : clients) {
      each.get(TIMEOUT.toSeconds(), SECONDS);
    }
    return writes.stream()
        .map(w -> new Write(w.id, w.account, w.requests.get(), w.replies, w.staleRead, w.faults))
        .toList();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
