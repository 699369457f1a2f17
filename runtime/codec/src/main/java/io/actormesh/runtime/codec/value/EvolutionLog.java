package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.contract.CompositeShape;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once for each field of a class whose default may be unintended. Thread-safe. */
public final class EvolutionLog {
  private static final Logger LOG = LoggerFactory.getLogger(EvolutionLog.class);
  private static final String ONCE = " Further occurrences are not logged.";

  /** The names of the fields for which each warning has been considered. */
  private record Seen(Set<String> renames, Set<String> initialValues, Set<String> zeros) {}

  /** A class has several codecs, one for each format and enclosing type. */
  private static final ClassValue<Seen> SEEN =
      new ClassValue<>() {
        @Override
        protected Seen computeValue(Class<?> type) {
          return new Seen(
              ConcurrentHashMap.newKeySet(0),
              ConcurrentHashMap.newKeySet(0),
              ConcurrentHashMap.newKeySet(0));
        }
      };

  private final CompositeShape shape;
  private final Seen seen;

  public EvolutionLog(CompositeShape shape) {
    this.shape = shape;
    this.seen = SEEN.get(shape.rawType());
  }

  /** Reports an object that lacks a component and has an unknown field. */
  void onPossibleRename(String unknown, int component) {
    if (isFirst(seen.renames(), component)) {
      LOG.warn(
          "{} has its default value, because another release has written the object without it, but"
              + " with {}. If that is a rename, annotate the newer field with @FormerName."
              + ONCE,
          name(component),
          unknown);
    }
  }

  /** Reports a primitive component whose writer had no value for it. */
  public void onNullAsZero(int component) {
    if (isFirst(seen.zeros(), component)) {
      LOG.warn(
          "{} is read as zero or false, because another release has written it as null or empty."
              + " If the difference matters, declare it with a wrapper type or as an Optional."
              + ONCE,
          name(component));
    }
  }

  /**
   * Reports the fields of an object without a note that are missing but have an initial value.
   *
   * @param initial whether they get that value, instead of null
   */
  void onAmbiguousValues(@Nullable Object[] values, boolean initial) {
    for (int i = 0; i < values.length; i++) {
      if (CompositeShape.isMissing(values[i])
          && isFirst(seen.initialValues(), i)
          && hasInitialValue(values, i)) {
        LOG.warn(
            "{} is read as {}. The object was written by a record or in version 1 of"
                + " the stored format, so it does not show whether the field was null or did not exist."
                + " If that result is wrong, correct the value where it is used."
                + ONCE,
            name(i),
            initial ? "its initial value" : "null or empty, not as its initial value");
      }
    }
  }

  private boolean hasInitialValue(@Nullable Object[] values, int component) {
    if (shape.components().get(component).shape().rawType().isPrimitive()) {
      return false;
    }
    Object empty = AbsentValues.defaultValue(shape.components().get(component).shape());
    return ContractSelfCheck.trySample(
            () ->
                isAbsentWith(values, component, shape.missing(empty))
                    && !isAbsentWith(values, component, shape.initialOr(component, empty)))
        .orElse(false);
  }

  private boolean isAbsentWith(@Nullable Object[] values, int component, @Nullable Object value) {
    @Nullable Object[] arguments = values.clone();
    arguments[component] = value;
    return AbsentValues.isAbsent(shape.value(shape.restore(arguments), component));
  }

  private boolean isFirst(Set<String> fields, int component) {
    String field = shape.components().get(component).name();
    return !fields.contains(field) && fields.add(field);
  }

  private String name(int component) {
    return shape.rawType().getName() + "." + shape.components().get(component).name();
  }
}
