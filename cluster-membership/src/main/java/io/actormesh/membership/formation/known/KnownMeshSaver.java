package io.actormesh.membership.formation.known;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Saves the member list in the background, and retries every second until the save succeeds. If a
 * change of the other members fails to be saved or takes longer than a second, the stored list is
 * marked as outdated, so that it cannot justify a new mesh after a restart. The mark is set on a
 * second thread, because the save may hang. This class is thread-safe and never blocks.
 */
public final class KnownMeshSaver {

  /** The blocking operations on the stored list. */
  interface Storage {
    void save(RememberedCluster cluster) throws IOException;

    /** Sets or clears the mark. This works on a full disk. */
    void setOutdated(boolean outdated) throws IOException;

    /** Fails or hangs if {@link #setOutdated} would, without changing the mark. */
    void checkWritable() throws IOException;
  }

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(KnownMeshSaver.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** The number of retry intervals after which a save that has not returned causes a warning. */
  private static final int INTERVALS_BEFORE_WARNING = 5;

  private final Storage storage;
  private final Timers timers;
  private final Executor writer;
  private final Executor marker;

  @GuardedBy("this") private RememberedCluster saved = RememberedCluster.NONE;

  @GuardedBy("this") private RememberedCluster latest = RememberedCluster.NONE;

  /** Whether the latest list has yet to be saved, or the mark has yet to be cleared. */
  @GuardedBy("this") private boolean pending;

  @GuardedBy("this") private boolean retryScheduled;

  @GuardedBy("this") private int unsavedIntervals;

  @GuardedBy("this") private String problem = "";

  public KnownMeshSaver(Storage storage, Timers timers) {
    this(
        storage,
        timers,
        serialExecutor("actormesh-members-save"),
        serialExecutor("actormesh-members-mark"));
  }

  /** Creates a saver with two executors, each of which must run one task at a time. */
  KnownMeshSaver(Storage storage, Timers timers, Executor writer, Executor marker) {
    this.storage = storage;
    this.timers = timers;
    this.writer = writer;
    this.marker = marker;
  }

  /**
   * Passes the stored list to the listener. A read-only or hanging disk cannot have recorded a
   * mark, so the list counts as outdated at first. The listener is called again with the unchanged
   * list once the disk has proved writable, unless {@link #save} has been called by then.
   *
   * @param self this node's cluster address
   */
  public synchronized void start(
      String self, RememberedCluster stored, Consumer<RememberedCluster> listener) {
    saved = stored;
    latest = stored;
    if (stored.mesh().outdated() && stored.mesh().isEmpty()) {
      // The mark proves that this node has been a member, although it saved no other member.
      KnownMesh own = new KnownMesh(stored.mesh().changedAt(), Map.of(self, "")).asOutdated();
      listener.accept(new RememberedCluster(own, stored.id(), self));
    } else if (stored.mesh().outdated()) {
      listener.accept(stored);
    } else {
      listener.accept(stored.asOutdated());
      marker.execute(() -> confirm(stored, listener));
    }
  }

  private void confirm(RememberedCluster stored, Consumer<RememberedCluster> listener) {
    try {
      storage.checkWritable();
    } catch (IOException e) {
      setProblem(e.toString());
      return;
    }
    synchronized (this) {
      if (latest.equals(stored)) {
        listener.accept(stored);
      }
    }
  }

  public synchronized void save(RememberedCluster cluster) {
    latest = cluster;
    pending = true;
    scheduleRetry();
    writer.execute(this::write);
  }

  /** Returns a warning with a fix while the list cannot be saved. */
  public synchronized Optional<String> warning() {
    return problem.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Failed to save the mesh members in "
                + storage
                + ": "
                + problem
                + ". Until a save succeeds, this node may be unable to form a new mesh after a"
                + " restart. Free disk space, or set actormesh.policies.directory to a writable"
                + " directory.");
  }

  /** Returns whether the latest list is on the disk. */
  public synchronized boolean isSaved() {
    return saved.equals(latest);
  }

  private synchronized RememberedCluster latest() {
    return latest;
  }

  private void write() {
    RememberedCluster cluster = latest();
    try {
      storage.save(cluster);
      onSaved(cluster);
    } catch (IOException e) {
      setProblem(e.toString());
      marker.execute(this::updateMark);
    }
  }

  private synchronized void onSaved(RememberedCluster cluster) {
    saved = cluster;
    unsavedIntervals = 0;
    if (!problem.isEmpty()) {
      problem = "";
      LOG.info("Saved the mesh members in {}", storage);
    }
    if (saved.equals(latest)) {
      marker.execute(this::updateMark);
    }
  }

  private synchronized void setProblem(String text) {
    boolean first = problem.isEmpty();
    problem = text;
    if (first) {
      warning().ifPresent(warning -> LOG.warn("{}", warning));
    }
  }

  private void updateMark() {
    boolean outdated = isOutdated();
    try {
      storage.setOutdated(outdated);
      onMarked(outdated);
    } catch (IOException e) {
      setProblem(e.toString());
    }
  }

  private synchronized boolean isOutdated() {
    return saved.mesh().outdated() || !saved.hasSameVoters(latest);
  }

  private synchronized void onMarked(boolean outdated) {
    if (!outdated && saved.equals(latest) && problem.isEmpty()) {
      pending = false;
    }
  }

  @GuardedBy("this") private void scheduleRetry() {
    if (!retryScheduled) {
      retryScheduled = true;
      timers.schedule(RETRY_INTERVAL, this::retry);
    }
  }

  private synchronized void retry() {
    retryScheduled = false;
    if (pending) {
      if (++unsavedIntervals >= INTERVALS_BEFORE_WARNING && problem.isEmpty()) {
        setProblem("the disk has not responded for " + unsavedIntervals + " s");
      }
      scheduleRetry();
      marker.execute(this::updateMark);
      writer.execute(this::write);
    }
  }

  /** Returns an executor that queues at most one task, because each task reads the latest state. */
  private static Executor serialExecutor(String name) {
    ThreadPoolExecutor executor =
        new ThreadPoolExecutor(
            1,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            Threads.daemonFactory(name),
            new ThreadPoolExecutor.DiscardPolicy());
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }
}
