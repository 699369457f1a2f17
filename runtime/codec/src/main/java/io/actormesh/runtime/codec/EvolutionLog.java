package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.CompositeShape;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns once for each field of a type whose default may not be what the application intends.
 * Thread-safe.
 */
final class EvolutionLog {
  private static final Logger LOG = LoggerFactory.getLogger(EvolutionLog.class);

  private final CompositeShape shape;
  private final Set<Integer> possibleRenames = ConcurrentHashMap.newKeySet(0);
  private final Set<Integer> checkedInitialValues = ConcurrentHashMap.newKeySet(0);

  EvolutionLog(CompositeShape shape) {
    this.shape = shape;
  }

  /** Reports an object that lacks a component and has an unknown field. */
  void onPossibleRename(String unknown, int component) {
    if (!possibleRenames.contains(component) && possibleRenames.add(component)) {
      LOG.warn(
          "{}.{} has its default value, because another release has written {} instead. If the"
              + " field was renamed, annotate the newer one with @FormerName. Further occurrences"
              + " are not logged.",
          shape,
          name(component),
          unknown);
    }
  }

  /** Reports the fields of an object without a note that are missing but have an initial value. */
  void onAmbiguousValues(@Nullable Object[] values) {
    for (int i = 0; i < values.length; i++) {
      if (CompositeShape.isMissing(values[i])
          && !checkedInitialValues.contains(i)
          && checkedInitialValues.add(i)
          && initialValueDiffers(values, i)) {
        LOG.warn(
            "{}.{} is read as null or empty, not as its initial value. The object was written by a"
                + " record or by an earlier release of Actormesh, which omit such values. If the"
                + " field is new, apply its default where the field is used. Further occurrences"
                + " are not logged.",
            shape,
            name(i));
      }
    }
  }

  private boolean initialValueDiffers(@Nullable Object[] values, int component) {
    @Nullable Object[] initial = values.clone();
    initial[component] = shape.initialOr(component, null);
    return ContractSelfCheck.trySample(
            () ->
                AbsentValues.isAbsent(shape.value(shape.restore(values), component))
                    && !AbsentValues.isAbsent(shape.value(shape.restore(initial), component)))
        .orElse(false);
  }

  private String name(int component) {
    return shape.components().get(component).name();
  }
}
