package io.actormesh.runtime.host.actor;

/**
 * How far a service actor has come in its life, which determines how it is replaced if it throws.
 * Only an actor that was ready and has had work is replaced without a backoff. Each such
 * replacement therefore follows a call, so an actor cannot restart in a loop.
 */
enum ActorStage {
  /** The behavior cannot handle a command yet, and has had no work. */
  STARTING,
  /** The behavior is still starting, and has taken over a call of a failed actor. */
  TAKING_OVER,
  /** The behavior has been able to handle a command, but has had no work. */
  READY,
  /** The behavior has been ready, and has received a call or a message that belongs to one. */
  SERVING,
  /** The behavior has thrown while serving, and the actor has failed the affected calls itself. */
  REPLACEABLE;

  /** Returns the stage after the behavior has become able to handle a command. */
  ActorStage onReady() {
    return switch (this) {
      case STARTING -> READY;
      case TAKING_OVER -> SERVING;
      case READY, SERVING, REPLACEABLE -> this;
    };
  }

  /** Returns the stage after the actor has received a call or a message that belongs to one. */
  ActorStage onWork() {
    return switch (this) {
      case STARTING -> TAKING_OVER;
      case READY -> SERVING;
      case TAKING_OVER, SERVING, REPLACEABLE -> this;
    };
  }

  /** Returns the stage after an exception that a new actor would not necessarily throw again. */
  ActorStage onException() {
    return this == SERVING ? REPLACEABLE : this;
  }

  boolean wasReady() {
    return this != STARTING && this != TAKING_OVER;
  }
}
