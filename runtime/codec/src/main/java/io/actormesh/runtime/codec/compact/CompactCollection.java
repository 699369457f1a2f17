package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encodes lists and sets as {@linkplain CompactRuns runs} of elements. */
final class CompactCollection implements CompactValue {

  private static final Logger LOG = LoggerFactory.getLogger(CompactCollection.class);

  private final AtomicBoolean duplicateLogged = new AtomicBoolean();
  private final Shape.Items shape;
  private final CompactValue element;

  CompactCollection(Shape.Items shape, CompactValue element) {
    this.shape = shape;
    this.element = element;
  }

  @Override
  public void write(CompactOutput out, Object value) {
    out.enter();
    CompactRuns runs = new CompactRuns(out);
    int index = 0;
    for (Object item : (Collection<?>) value) {
      try {
        runs.add(item == null);
        if (item != null || !element.isNullable()) {
          element.write(out, CompactValue.nonNull(item));
        }
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atIndex(index);
      }
      index++;
    }
    runs.end();
    out.leave();
  }

  @Override
  public Object read(CompactInput in) {
    in.enter();
    int header = CompactRuns.readHeader(in, element);
    Collection<@Nullable Object> items =
        shape.rawType() == Set.class
            ? new LinkedHashSet<>()
            : new ArrayList<>(header & CompactRuns.COUNT);
    int index = readRun(in, header, items, 0);
    while ((header & CompactRuns.MORE) != 0) {
      header = CompactRuns.readHeader(in, element);
      index = readRun(in, header, items, index);
    }
    in.leave();
    return items;
  }

  /** Reads a run whose first element has the given index, and returns the next index. */
  private int readRun(CompactInput in, int header, Collection<@Nullable Object> items, int first) {
    int end = first + (header & CompactRuns.COUNT);
    for (int index = first; index < end; index++) {
      try {
        if (!items.add(CompactRuns.isNull(header, end - index - 1) ? null : element.read(in))) {
          onDuplicate();
        }
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).atIndex(index);
      }
    }
    return end;
  }

  private void onDuplicate() {
    if (duplicateLogged.compareAndSet(false, true)) {
      LOG.warn(
          "Dropped a duplicate from a set of {}, whose elements are equal after decoding. If"
              + " duplicates matter, declare it as a List. Further occurrences are not logged.",
          shape.element().rawType().getName());
    }
  }
}
