package io.actormesh.runtime.contract;

/** The kind of reply that an operation sends. */
public enum ReplyKind {
  /** No reply: the message has no reply reference, so the operation is one-way. */
  NONE,
  /** A reply of type {@code R}: the message has an {@code ActorRef<R>} component. */
  PLAIN,
  /** A reply or an error: the message has an {@code ActorRef<StatusReply<R>>} component. */
  STATUS
}
