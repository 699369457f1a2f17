package io.actormesh.membership.arbiter;

import io.actormesh.membership.NodeId;
import java.util.Arrays;

/**
 * The arbiter's record of one process.
 *
 * @param renewal the process's own clock at its last renewal. Others compare it only for equality
 * @param hold the time in milliseconds for which the process may rely on that renewal
 * @param bound the time in milliseconds after that renewal for which the process may rely on the
 *     other members instead. It is 0 while the process has found no mesh, and {@link #UNLIMITED} if
 *     the process declares no bound
 * @param copied whether the process wrote the row to another database than the one that has it now
 */
public record ArbiterRow(
    NodeId id, State state, long renewal, long hold, long bound, boolean copied) {

  /** The bound of a process that can keep its lease without the arbiter indefinitely. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Creates a row that is not a copy. */
  public ArbiterRow(NodeId id, State state, long renewal, long hold, long bound) {
    this(id, state, renewal, hold, bound, false);
  }

  /** The states of a process, in the only order in which they can change. */
  public enum State {
    /** The process is looking for a mesh, or is joining one. */
    STARTING(0),
    /** The process is up, but no voter has admitted it yet. */
    UP(1),
    /** The process is confirmed by its renewals, and may change the rows of others. */
    VOTER(2),
    /** The process can never renew again, but may still run work. */
    REVOKED(3),
    /** The process runs no work, and never will. */
    STOPPED(4);

    private final int code;

    State(int code) {
      this.code = code;
    }

    /** Returns the stored number, which grows with the order of the states. */
    public int code() {
      return code;
    }

    /** Returns the state with a stored number. */
    public static State of(int code) {
      return Arrays.stream(values()).filter(state -> state.code == code).findAny().orElseThrow();
    }

    public boolean isBefore(State other) {
      return code < other.code;
    }

    /** Returns whether the process can never renew again. */
    public boolean hasEnded() {
      return !isBefore(REVOKED);
    }

    /** Returns whether a claim must account for the process. */
    public boolean blocksClaim() {
      return this == VOTER || this == REVOKED;
    }
  }
}
