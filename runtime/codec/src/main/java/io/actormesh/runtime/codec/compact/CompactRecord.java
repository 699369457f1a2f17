package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a record's fields in the order of their names, because equal schemas can have different
 * declaration orders. Each group of {@value #GROUP_FIELDS} fields starts with two bits per field,
 * which mark the field as present, omitted or null. The rules are those of {@link AbsentValues}.
 */
final class CompactRecord implements CompactValue {

  /** The number of values after which the loops over the fields are unrolled. */
  static final int UNROLL_AFTER = 20_000;

  private static final int GROUP_FIELDS = Long.SIZE / 2;

  private final CompositeShape shape;
  private CompactField[] fields = {};

  // Threads may race to write these two fields, which at worst unrolls the loops twice.
  private int uses;
  private @Nullable UnrolledFields unrolled;

  CompactRecord(CompositeShape shape) {
    this.shape = shape;
  }

  /**
   * Sets the codecs of the components. Must be called once before first use. This is separate from
   * the constructor because a record type can be recursive.
   */
  void init(List<CompactValue> codecs) {
    List<Integer> order =
        IntStream.range(0, codecs.size())
            .boxed()
            .sorted(Comparator.comparing(index -> shape.components().get(index).name()))
            .toList();
    fields = new CompactField[order.size()];
    for (int i = 0; i < fields.length; i++) {
      int index = order.get(i);
      fields[i] =
          new CompactField(
              shape,
              index,
              2 * (i % GROUP_FIELDS),
              shape.getter(index),
              codecs.get(index),
              AbsentValues.isContainer(shape, index));
    }
  }

  private void countUse() {
    if (fields.length > 0 && fields.length <= GROUP_FIELDS && ++uses >= UNROLL_AFTER) {
      uses = 0;
      unrolled = UnrolledFields.of(shape, List.of(fields));
    }
  }

  /** Returns the size of a group's states. A record without fields still occupies one byte. */
  private static int stateBytes(int fieldCount) {
    return Math.max(1, (fieldCount + 3) >> 2);
  }

  @Override
  public void write(CompactOutput out, Object instance) {
    Object record = shape.instanceToWrite(instance);
    UnrolledFields fast = unrolled;
    out.enter();
    if (fast == null) {
      writeGroups(out, record);
    } else {
      fast.write(out, record, out.writePlaceholder(stateBytes(fields.length)));
    }
    out.leave();
  }

  private void writeGroups(CompactOutput out, Object record) {
    countUse();
    int next = 0;
    do {
      int count = Math.min(GROUP_FIELDS, fields.length - next);
      int offset = out.writePlaceholder(stateBytes(count));
      for (int end = next + count; next < end; next++) {
        fields[next].write(out, record, offset);
      }
    } while (next < fields.length);
  }

  @Override
  public Object read(CompactInput in) {
    UnrolledFields fast = unrolled;
    if (fast == null) {
      return create(readFields(in));
    }
    in.enter();
    Object record = fast.create(in, readStates(in, fields.length));
    in.leave();
    return record;
  }

  private Object create(@Nullable Object[] values) {
    try {
      return shape.restore(values);
    } catch (RuntimeException e) {
      throw SecretFields.rejectedBy(shape, e, values);
    }
  }

  /** Reads the values of all components, and applies the defaults of omitted ones. */
  @Nullable Object[] readFields(CompactInput in) {
    @Nullable Object[] values = new @Nullable Object[fields.length];
    UnrolledFields fast = unrolled;
    in.enter();
    if (fast == null) {
      readGroups(in, values);
    } else {
      fast.read(in, values, readStates(in, fields.length));
    }
    in.leave();
    return values;
  }

  private void readGroups(CompactInput in, @Nullable Object[] values) {
    countUse();
    int next = 0;
    do {
      int count = Math.min(GROUP_FIELDS, fields.length - next);
      long states = readStates(in, count);
      for (int end = next + count; next < end; next++) {
        fields[next].read(in, values, states);
      }
    } while (next < fields.length);
  }

  private static long readStates(CompactInput in, int count) {
    long states = in.readFixed(stateBytes(count));
    if (count < GROUP_FIELDS && (states >>> (2 * count)) != 0) {
      throw CompactInput.malformed("a record has more fields than its schema");
    }
    return states;
  }
}
