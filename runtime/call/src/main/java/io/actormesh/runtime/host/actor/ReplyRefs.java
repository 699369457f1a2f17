package io.actormesh.runtime.host.actor;

import io.actormesh.runtime.host.instance.ReplyRef;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.jspecify.annotations.Nullable;

/** Finds the reply references in an arbitrary message, which need not belong to a contract. */
public final class ReplyRefs {

  /** The search depth that finds the reply reference of a command within a wrapper message. */
  private static final int MAX_DEPTH = 2;

  private static final int MAX_ELEMENTS = 256;

  private ReplyRefs() {}

  /** Returns an identity set, because the equality of references would register their paths. */
  public static Set<ReplyRef> in(Object message) {
    return search(message, MAX_DEPTH);
  }

  /** Returns the result of {@link #in}. If that is empty, searches twice as deep. */
  static Set<ReplyRef> nestedIn(Object message) {
    Set<ReplyRef> found = in(message);
    return found.isEmpty() ? search(message, 2 * MAX_DEPTH) : found;
  }

  /** Returns the reply references that are fields of the message itself. */
  static Set<ReplyRef> directlyIn(Object message) {
    return search(message, 1);
  }

  private static Set<ReplyRef> search(Object message, int depth) {
    Set<ReplyRef> found = Collections.newSetFromMap(new IdentityHashMap<>(2));
    collect(message instanceof PipedResult piped ? piped.message() : message, depth, found);
    return found;
  }

  private static void collect(@Nullable Object value, int depth, Set<ReplyRef> found) {
    try {
      if (value instanceof ActorRef<?> reference) {
        if (Adapter.toClassic(reference) instanceof ReplyRef replyRef) {
          found.add(replyRef);
        }
      } else if (value instanceof Collection<?> batch && depth >= MAX_DEPTH) {
        batch.stream().limit(MAX_ELEMENTS).forEach(element -> collect(element, depth - 1, found));
      } else if (value != null && depth > 0) {
        collectFields(value, depth - 1, found);
      }
    } catch (IllegalAccessException | RuntimeException | LinkageError ignored) {
      // The value is a reference without a classic counterpart, or reflection cannot inspect it.
    }
  }

  private static void collectFields(Object owner, int depth, Set<ReplyRef> found)
      throws IllegalAccessException {
    for (Field field : InstanceFields.of(owner)) {
      collect(field.get(owner), depth, found);
    }
  }
}
