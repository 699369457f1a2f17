package io.actormesh.runtime.host.actor;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;

/**
 * The configuration of a started persistent behavior. Pekko has no public API to read it, and Pekko
 * Persistence is an optional dependency, so this class uses reflection on Pekko's {@code
 * BehaviorSetup}. {@code ConsumerDeclarationsTest} and {@code ConsumerAdaptersTest} fail if a Pekko
 * release changes it.
 */
public final class PersistenceSetup {
  private static final String TYPED = "org.apache.pekko.persistence.typed.";

  private final Object setup;

  private PersistenceSetup(Object setup) {
    this.setup = setup;
  }

  /** Returns the configuration of a started behavior, or empty if it is not persistent. */
  public static Optional<PersistenceSetup> of(Behavior<?> started) {
    return PekkoInternals.behaviorSetup(started).map(PersistenceSetup::new);
  }

  public String persistenceId() {
    return (String) get(get(setup, "persistenceId"), "id");
  }

  /** Returns true for an {@code EventSourcedBehavior}, and false for durable state. */
  public boolean isEventSourced() {
    return !setup.getClass().getName().startsWith(TYPED + "state.");
  }

  /** Returns the journal of an event-sourced behavior, or an empty string for the default. */
  public String journalPluginId() {
    return (String) get(get(setup, "settings"), "journalPluginId");
  }

  /** Returns the buffer of {@code Effect().stash()}. */
  public StashBuffer<?> stash() {
    return (StashBuffer<?>) get(get(setup, "stashState"), "userStashBuffer");
  }

  /** Returns whether an event-sourced behavior deletes events after a snapshot. */
  public boolean deletesEvents() {
    Object retention = get(setup, "retention");
    return retention.getClass().getSimpleName().startsWith("SnapshotCount")
        && (Boolean) get(retention, "deleteEventsOnSnapshot");
  }

  /** Returns the event adapter of an event-sourced behavior, or empty if it has none. */
  public Optional<Adapter> eventAdapter() {
    Object adapter = get(setup, "eventAdapter");
    return adapter.getClass().getName().equals(TYPED + "NoOpEventAdapter")
        ? Optional.empty()
        : Optional.of(new Adapter(adapter));
  }

  /** An {@code EventAdapter} of an {@code EventSourcedBehavior}. */
  public record Adapter(Object target) {

    /** Converts the journal's form of an event to the events that recovery would apply. */
    public List<Object> fromJournal(Object stored, String manifest) {
      try {
        Object events =
            pekkoType("EventAdapter")
                .getMethod("fromJournal", Object.class, String.class)
                .invoke(target, stored, manifest);
        Seq<?> all = (Seq<?>) pekkoType("EventSeq").getMethod("events").invoke(events);
        return List.copyOf(CollectionConverters.asJava(all));
      } catch (InvocationTargetException e) {
        throw new IllegalStateException("The event adapter failed: " + e.getCause(), e.getCause());
      } catch (ReflectiveOperationException e) {
        throw unsupported(e);
      }
    }

    private Class<?> pekkoType(String name) throws ClassNotFoundException {
      return Class.forName(TYPED + name, false, target.getClass().getClassLoader());
    }

    /** Returns whether the adapter has no fields, so that it cannot depend on an entity's key. */
    public boolean isStateless() {
      for (@Nullable Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
        if (!Arrays.stream(type.getDeclaredFields())
            .allMatch(field -> Modifier.isStatic(field.getModifiers()))) {
          return false;
        }
      }
      return true;
    }
  }

  private static Object get(Object target, String accessor) {
    try {
      return target.getClass().getMethod(accessor).invoke(target);
    } catch (ReflectiveOperationException e) {
      throw unsupported(e);
    }
  }

  private static IllegalStateException unsupported(ReflectiveOperationException cause) {
    return new IllegalStateException("This version of Pekko Persistence is not supported.", cause);
  }
}
