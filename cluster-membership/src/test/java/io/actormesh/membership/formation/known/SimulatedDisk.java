package io.actormesh.membership.formation.known;

import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A disk for {@link KnownMeshSaver} that fails or hangs on request. It uses no threads. */
public final class SimulatedDisk implements KnownMeshSaver.Storage {

  public enum State {
    HEALTHY,
    /** Saves fail, but the marker can be renamed. */
    FULL,
    /** Saves hang, but the marker can be renamed. */
    SLOW,
    /** All changes fail. */
    READ_ONLY,
    /** All changes hang. */
    FROZEN
  }

  private final List<Runnable> blocked = new ArrayList<>();
  private State state = State.HEALTHY;
  private RememberedCluster stored = RememberedCluster.NONE;
  private boolean outdated;
  private int process;

  public State state() {
    return state;
  }

  public void setState(State newState) {
    state = newState;
    List<Runnable> resumed = List.copyOf(blocked);
    blocked.clear();
    resumed.forEach(Runnable::run);
  }

  RememberedCluster load() {
    return outdated ? stored.asOutdated() : stored;
  }

  /** Drops the unfinished and future operations of the current saver, as a crash does. */
  void crash() {
    process++;
  }

  /** Replaces the current saver, as a restart of the node does. */
  public KnownMeshSaver restart(String self, Timers timers, Consumer<RememberedCluster> listener) {
    crash();
    KnownMeshSaver saver =
        new KnownMeshSaver(
            this, timers, thread(process, State.SLOW), thread(process, State.FROZEN));
    saver.start(self, load(), listener);
    return saver;
  }

  private Executor thread(int owner, State blockedBy) {
    return task -> {
      if (owner != process) {
        return;
      }
      if (state == blockedBy || state == State.FROZEN) {
        blocked.add(() -> thread(owner, blockedBy).execute(task));
      } else {
        task.run();
      }
    };
  }

  @Override
  public void save(RememberedCluster cluster) throws IOException {
    checkWritable();
    if (state == State.FULL) {
      throw new IOException("No space left on device");
    }
    stored = cluster;
  }

  @Override
  public void setOutdated(boolean value) throws IOException {
    checkWritable();
    outdated = value;
  }

  @Override
  public void checkWritable() throws IOException {
    if (state == State.READ_ONLY) {
      throw new IOException("Read-only file system");
    }
  }
}
