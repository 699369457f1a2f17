package io.actormesh.membership.simulation;

import java.util.BitSet;
import java.util.function.IntConsumer;

/** Set operations that leave their arguments unchanged. */
final class Bits {

  private Bits() {}

  static BitSet of(int... elements) {
    BitSet result = new BitSet();
    for (int element : elements) {
      result.set(element);
    }
    return result;
  }

  static BitSet copy(BitSet set) {
    return (BitSet) set.clone();
  }

  static BitSet union(BitSet a, BitSet b) {
    BitSet result = copy(a);
    result.or(b);
    return result;
  }

  static BitSet intersection(BitSet a, BitSet b) {
    BitSet result = copy(a);
    result.and(b);
    return result;
  }

  static BitSet difference(BitSet a, BitSet b) {
    BitSet result = copy(a);
    result.andNot(b);
    return result;
  }

  static boolean containsAll(BitSet set, BitSet subset) {
    for (int i = set.nextClearBit(0); i < subset.length(); i = set.nextClearBit(i + 1)) {
      if (subset.get(i)) {
        return false;
      }
    }
    return true;
  }

  static void forEach(BitSet set, IntConsumer action) {
    for (int i = set.nextSetBit(0); i >= 0; i = set.nextSetBit(i + 1)) {
      action.accept(i);
    }
  }
}
