package io.actormesh.runtime.codec.compact;

/**
 * Divides the elements of a collection or a map into runs. A count for the whole would be wrong for
 * a concurrent collection that changes while it is written. Each run starts with one byte, which
 * holds its number of elements and two flags. An instance writes one collection.
 */
final class CompactRuns {

  /** The bits of the number of elements. */
  static final int COUNT = 0x3F;

  /** The flag for a run whose last element is null, or is an entry with a null value. */
  static final int ENDS_WITH_NULL = 0x40;

  /** The flag for a run that another one follows. */
  static final int MORE = 0x80;

  private final CompactOutput out;
  private int offset;
  private int header;

  CompactRuns(CompactOutput out) {
    this.out = out;
    this.offset = out.writePlaceholder(1);
  }

  /** Counts the element that is written next. */
  void add(boolean isNull) {
    if (header >= COUNT) {
      out.setBits(offset, header | MORE);
      offset = out.writePlaceholder(1);
      header = 0;
    }
    header += isNull ? ENDS_WITH_NULL + 1 : 1;
  }

  void end() {
    out.setBits(offset, header);
  }

  /** Reads the byte that starts a run of the given elements. */
  static int readHeader(CompactInput in, CompactValue element) {
    int header = in.readByte();
    if (header != 0
        && ((header & COUNT) == 0 || ((header & ENDS_WITH_NULL) != 0 && !element.isNullable()))) {
      throw CompactInput.malformed("invalid run of elements");
    }
    return header;
  }

  /** Returns whether an element is null, given the number of elements that follow it in its run. */
  static boolean isNull(int header, int following) {
    return following == 0 && (header & ENDS_WITH_NULL) != 0;
  }
}
