package io.actormesh.runtime.state;

import java.lang.reflect.Array;

/** Hashes arrays of primitives. {@code Arrays.hashCode} is equal for [0, 31] and [1, 0]. */
final class PrimitiveArrays {

  private PrimitiveArrays() {}

  /** Returns a 64-bit hash of the length and the first {@code count} elements. */
  static long hash(Object array, int count) {
    long hash = Array.getLength(array);
    for (int i = 0; i < count; i++) {
      hash = Long.rotateLeft((hash + bits(array, i) + 1) * 0x9E3779B97F4A7C15L, 29);
    }
    return hash;
  }

  private static long bits(Object array, int index) {
    if (array instanceof byte[] bytes) {
      return bytes[index];
    }
    if (array instanceof int[] ints) {
      return ints[index];
    }
    if (array instanceof long[] longs) {
      return longs[index];
    }
    if (array instanceof double[] doubles) {
      return Double.doubleToRawLongBits(doubles[index]);
    }
    if (array instanceof float[] floats) {
      return Float.floatToRawIntBits(floats[index]);
    }
    if (array instanceof char[] chars) {
      return chars[index];
    }
    if (array instanceof short[] shorts) {
      return shorts[index];
    }
    return ((boolean[]) array)[index] ? 1 : 0;
  }
}
