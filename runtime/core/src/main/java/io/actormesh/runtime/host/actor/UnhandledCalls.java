package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.reply.ReplyRef;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * Fails a call when Pekko reports its message as unhandled. For {@code Effect().unhandled()} and
 * for stashed messages, the {@code UnhandledMessage} event on the event stream is the only
 * indication that the message was not handled.
 */
final class UnhandledCalls {

  private UnhandledCalls() {}

  /** Fails the call that a message belongs to, if it is a request to this service. */
  static void fail(String service, Object message) {
    for (Class<?> type = message.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        replyRef(message, field)
            .filter(ref -> ref.context().service().equals(service))
            .ifPresent(ReplyRef::failUnhandled);
      }
    }
  }

  private static Optional<ReplyRef> replyRef(Object message, Field field) {
    if (field.getType() != ActorRef.class
        || Modifier.isStatic(field.getModifiers())
        || !field.trySetAccessible()) {
      return Optional.empty();
    }
    try {
      return field.get(message) instanceof ActorRef<?> typed
              && Adapter.toClassic(typed) instanceof ReplyRef ref
          ? Optional.of(ref)
          : Optional.empty();
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Failed to read " + field, e);
    }
  }
}
