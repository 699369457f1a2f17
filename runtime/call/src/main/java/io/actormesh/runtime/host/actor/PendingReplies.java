package io.actormesh.runtime.host.actor;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.host.instance.ReplyRef;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import scala.Function1;
import scala.collection.Seq;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.BoxedUnit;
import scala.util.Failure;
import scala.util.Success;
import scala.util.Try;

/**
 * Computes the reply of {@code persist(...).thenReply(...)} while the write is pending, so that it
 * can commit with the events. The reply function still runs once, and the behavior still sends its
 * result after the commit. A function that captures anything but values may have side effects, and
 * is left alone.
 *
 * <p>Pekko has no API for the pending effects, so this class reads their fields. If a Pekko release
 * changes them, no reply is computed, and {@code RedeliveryContract} fails.
 */
public final class PendingReplies {
  private static final String EFFECTS = "org.apache.pekko.persistence.typed.javadsl.EffectBuilder";

  private static final ClassValue<Map<String, Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected Map<String, Field> computeValue(Class<?> type) {
          Map<String, Field> fields = new TreeMap<>();
          for (Field field : type.getDeclaredFields()) {
            if (!Modifier.isStatic(field.getModifiers())) {
              var unused = field.trySetAccessible();
              fields.put(field.getName(), field);
            }
          }
          return fields;
        }
      };

  private PendingReplies() {}

  /**
   * Returns the message that a writing behavior will send to a reference, or null if it is unknown.
   */
  public static @Nullable Object compute(Behavior<?> writing, @Nullable ReplyRef replyTo) {
    try {
      Object persisting = PekkoInternals.innermost(writing);
      Object state = read(read(persisting, "state"), "state");
      for (Object effect : CollectionConverters.asJava((Seq<?>) read(persisting, "sideEffects"))) {
        Field callback = FIELDS.get(effect.getClass()).get("sideEffect");
        Function<Object, Object> function =
            callback == null ? null : replyFunction(callback.get(effect), replyTo);
        if (callback != null && function != null) {
          Try<Object> reply = apply(function, state);
          Function1<Object, BoxedUnit> send =
              any -> {
                requireNonNull(replyTo).typed().tell(reply.get());
                return BoxedUnit.UNIT;
              };
          callback.set(effect, send);
          return reply.isSuccess() ? reply.get() : null;
        }
      }
      return null;
    } catch (ReflectiveOperationException | ClassCastException unsupported) {
      return null;
    }
  }

  // The function accepts the behavior's state, and equals() would register the reference.
  @SuppressWarnings({"unchecked", "ReferenceEquality"})
  private static @Nullable Function<Object, Object> replyFunction(
      Object callback, @Nullable ReplyRef replyTo) throws IllegalAccessException {
    List<Object> captured =
        callback.getClass().getName().startsWith(EFFECTS) ? captured(callback) : List.of();
    return captured.size() == 2
            && captured.get(0) instanceof ActorRef<?> target
            && Adapter.toClassic(target) == replyTo
            && captured.get(1) instanceof Function<?, ?> function
            && function.getClass().isHidden()
            && captured(function).stream().allMatch(PendingReplies::isValue)
        ? (Function<Object, Object>) function
        : null;
  }

  private static boolean isValue(@Nullable Object value) {
    return value == null
        || value instanceof Record
        || value instanceof Enum<?>
        || value instanceof String
        || value instanceof Boolean
        || (value instanceof Number && value instanceof Comparable<?>)
        || value instanceof UUID
        || value instanceof TemporalAccessor
        || value instanceof StatusReply<?>;
  }

  private static Try<Object> apply(Function<Object, Object> function, Object state) {
    try {
      return new Success<>(function.apply(state));
    } catch (Throwable thrown) {
      // The behavior rethrows the exception after the commit, where it would have occurred.
      return new Failure<>(thrown);
    }
  }

  private static List<Object> captured(Object lambda) throws IllegalAccessException {
    List<Object> values = new ArrayList<>();
    for (Field field : FIELDS.get(lambda.getClass()).values()) {
      values.add(field.get(lambda));
    }
    return values;
  }

  private static Object read(Object target, String name) throws ReflectiveOperationException {
    Field field = FIELDS.get(target.getClass()).get(name);
    if (field == null) {
      throw new NoSuchFieldException(name);
    }
    return field.get(target);
  }
}
