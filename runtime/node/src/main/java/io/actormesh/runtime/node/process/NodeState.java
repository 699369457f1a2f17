package io.actormesh.runtime.node.process;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** The lifecycle state of a node, from joining to termination. Thread-safe. */
public final class NodeState {

  /** The lifecycle phases, in order. A node may skip phases. */
  public enum Phase {
    STARTING("The node has joined the mesh and is starting."),
    READY("The node is ready."),
    DRAINING("The node is draining."),
    KILLED("The node is terminating.");

    private final String description;

    Phase(String description) {
      this.description = description;
    }
  }

  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.STARTING);
  private volatile boolean joined;

  public boolean isReady() {
    return phase.get() == Phase.READY;
  }

  /** Returns whether the node is draining or has been killed. */
  public boolean isLeaving() {
    Phase current = phase.get();
    return current == Phase.DRAINING || current == Phase.KILLED;
  }

  public boolean isKilled() {
    return phase.get() == Phase.KILLED;
  }

  /** Returns a human-readable description of the current phase. */
  public String describe() {
    Phase current = Objects.requireNonNull(phase.get());
    return current == Phase.STARTING && !joined
        ? "The node is joining the mesh."
        : current.description;
  }

  public void onJoined() {
    joined = true;
  }

  public void becomeReady() {
    phase.compareAndSet(Phase.STARTING, Phase.READY);
  }

  /** Enters the draining phase unless the node has been killed, and returns the previous phase. */
  public Phase drain() {
    Phase previous = phase.getAndSet(Phase.DRAINING);
    if (previous == Phase.KILLED) {
      phase.set(Phase.KILLED);
    }
    return previous;
  }

  public void kill() {
    phase.set(Phase.KILLED);
  }
}
