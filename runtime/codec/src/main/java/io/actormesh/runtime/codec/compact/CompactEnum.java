package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.contract.Shape;
import java.util.Arrays;
import java.util.Comparator;

/** Encodes an enum constant as its index in the order of the names. */
final class CompactEnum implements CompactValue {

  private final Class<?> type;
  private final Enum<?>[] byIndex;
  private final int[] indexByOrdinal;

  CompactEnum(Shape.Constants shape) {
    this.type = shape.rawType();
    this.byIndex = shape.constants().toArray(Enum<?>[]::new);
    this.indexByOrdinal = new int[byIndex.length];
    Arrays.sort(byIndex, Comparator.comparing(Enum::name));
    for (int index = 0; index < byIndex.length; index++) {
      indexByOrdinal[ordinal(byIndex[index])] = index;
    }
  }

  @SuppressWarnings("EnumOrdinal") // The ordinal is only the key of a table in this JVM.
  private static int ordinal(Enum<?> constant) {
    return constant.ordinal();
  }

  @Override
  public void write(CompactOutput out, Object value) {
    out.writeUnsigned(indexByOrdinal[ordinal((Enum<?>) type.cast(value))]);
  }

  @Override
  public Object read(CompactInput in) {
    return byIndex[in.readIndex(byIndex.length)];
  }
}
