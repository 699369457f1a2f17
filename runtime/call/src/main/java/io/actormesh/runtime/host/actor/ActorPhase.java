package io.actormesh.runtime.host.actor;

/**
 * The phase of a service actor's behavior, which determines whether it would handle or stash a
 * command.
 */
public enum ActorPhase {

  /** The behavior is not persistent, and handles commands immediately. */
  PLAIN(true),

  /** The persistent behavior handles commands immediately. */
  IDLE(true),

  /** The persistent behavior is loading its state, and would stash a command. */
  RECOVERING(false),

  /**
   * The persistent behavior is storing events, a snapshot or its state, and would stash a command.
   */
  WRITING(false),

  /** The behavior has failed, and its supervisor would stash a command until the restart. */
  RESTARTING(false);

  private final boolean acceptsCommands;

  ActorPhase(boolean acceptsCommands) {
    this.acceptsCommands = acceptsCommands;
  }

  boolean acceptsCommands() {
    return acceptsCommands;
  }

  /**
   * Returns whether a transition from this phase to {@code next} indicates that the behavior has
   * failed and is being restarted by its supervisor.
   */
  boolean failsInto(ActorPhase next) {
    return next == RESTARTING
        ? this != RESTARTING
        : next == RECOVERING && (this == IDLE || this == WRITING);
  }
}
