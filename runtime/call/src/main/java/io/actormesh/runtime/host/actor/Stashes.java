package io.actormesh.runtime.host.actor;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stash of a behavior, which Pekko does not expose, by a bounded breadth-first search of
 * the objects that the behavior refers to. The search always finds the stash of a persistent
 * behavior.
 */
final class Stashes {
  private static final int MAX_OBJECTS = 128;

  private Stashes() {}

  static @Nullable StashBuffer<?> find(Behavior<?> started) {
    try {
      Optional<PersistenceSetup> persistent = PersistenceSetup.of(started);
      if (persistent.isPresent()) {
        return persistent.get().stash();
      }
      return search(PekkoInternals.innermost(started));
    } catch (IllegalAccessException | RuntimeException | LinkageError uninspectable) {
      return null;
    }
  }

  private static @Nullable StashBuffer<?> search(Object root) throws IllegalAccessException {
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Queue<Object> pending = new ArrayDeque<>();
    pending.add(root);
    while (!pending.isEmpty() && seen.size() < MAX_OBJECTS) {
      Object owner = pending.remove();
      for (Object value : referencesOf(owner)) {
        if (value instanceof StashBuffer<?> stash) {
          return stash;
        }
        if (value != null && mayLeadToStash(value) && seen.add(value)) {
          pending.add(value);
        }
      }
    }
    return null;
  }

  private static List<?> referencesOf(Object owner) throws IllegalAccessException {
    // Pekko's builders keep their handlers in an array.
    if (owner instanceof Object[] array) {
      return Arrays.asList(array).subList(0, Math.min(array.length, MAX_OBJECTS));
    }
    List<@Nullable Object> values = new ArrayList<>();
    for (Field field : InstanceFields.of(owner)) {
      values.add(field.get(owner));
    }
    return values;
  }

  /** Excludes the objects through which the search would reach the rest of the node. */
  private static boolean mayLeadToStash(Object value) {
    return !(value instanceof ActorRef<?>
        || value instanceof TypedActorContext<?>
        || value.getClass().getName().startsWith("java.")
        || value.getClass().getName().startsWith("io.actormesh.runtime.client."));
  }
}
