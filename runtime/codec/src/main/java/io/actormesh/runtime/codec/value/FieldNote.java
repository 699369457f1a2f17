package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Lists the omitted fields and the aliases of an encoded object. Without this list, a reader cannot
 * distinguish an omitted null from a field that the writer's version of the type lacks. Immutable.
 *
 * <p>The note is the object's first field. It consists of the version byte and of field tags. A
 * plain tag is that of a field that was omitted because it is null or empty. A tag with the lowest
 * bit set is that of a renamed field, and is followed by an alias. The alias {@code EXPLICIT},
 * which matches no field, marks a zero or empty value that was set on purpose.
 */
public final class FieldNote {
  /** The name of the field that holds the note. No Java field can have this name. */
  public static final String NAME = "!";

  /** The note of an object that has none. */
  public static final FieldNote ABSENT = new FieldNote(new int[0]);

  /** The note of an object that contains all of its writer's fields, none of them renamed. */
  static final FieldNote COMPLETE = new FieldNote(new int[0]);

  /** The version of the object format. An object without a note has version 1. */
  private static final byte VERSION = 2;

  private static final int RENAMED = 1;

  /** No name has this tag, because the three lowest bits of a name's tag are clear. */
  private static final int EXPLICIT = 2;

  /** Bounds the time for a lookup. A type has at most 255 fields. */
  private static final int MAX_ENTRIES = 4096;

  private final int[] entries;

  private FieldNote(int[] entries) {
    this.entries = entries;
  }

  /** Parses a note. A later version is ignored. */
  public static FieldNote parse(byte[] bytes) {
    if (bytes.length == 0 || bytes[0] != VERSION) {
      return ABSENT;
    }
    if (bytes.length == 1) {
      return COMPLETE;
    }
    if (bytes.length % Integer.BYTES != 1 || bytes.length / Integer.BYTES > MAX_ENTRIES) {
      throw FieldProblem.unreadable("malformed: invalid list of omitted and renamed fields");
    }
    int[] entries = new int[bytes.length / Integer.BYTES];
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    Arrays.setAll(entries, i -> buffer.getInt(1 + i * Integer.BYTES));
    return new FieldNote(entries);
  }

  public byte[] toBytes() {
    ByteBuffer buffer = ByteBuffer.allocate(1 + entries.length * Integer.BYTES).put(VERSION);
    for (int entry : entries) {
      buffer.putInt(entry);
    }
    return buffer.array();
  }

  boolean isPresent() {
    return this != ABSENT;
  }

  /** Returns a copy that also lists an alias of a field. */
  FieldNote withAlias(int tag, int alias) {
    return with(new int[] {tag | RENAMED, alias}, 2);
  }

  /** Returns a copy that marks the zero, false or empty value of a field as set on purpose. */
  FieldNote withExplicit(int tag) {
    return withAlias(tag, EXPLICIT);
  }

  /** Returns whether the writer has marked a field with {@link #withExplicit}. */
  public boolean isExplicit(int tag) {
    return aliasesOf(tag).anyMatch(alias -> alias == EXPLICIT);
  }

  /** Returns a copy that also lists the first {@code count} tags as omitted. */
  FieldNote withOmitted(int[] tags, int count) {
    return with(tags, count);
  }

  /** Returns a copy with another note's entries for the selected fields. */
  public FieldNote withEntriesOf(FieldNote other, IntPredicate selected) {
    int[] added =
        other
            .starts()
            .filter(at -> selected.test(other.entries[at] & ~RENAMED))
            .flatMap(at -> Arrays.stream(other.entries, at, other.next(at)))
            .toArray();
    return with(added, added.length);
  }

  private FieldNote with(int[] added, int count) {
    int[] all = Arrays.copyOf(entries, entries.length + count);
    System.arraycopy(added, 0, all, entries.length, count);
    return new FieldNote(all);
  }

  /** Returns whether the writer has omitted the field with this tag. */
  boolean omits(int tag) {
    for (int at = 0; at < entries.length; at = next(at)) {
      if (entries[at] == tag) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the writer has omitted a field whose tag matches. */
  public boolean omitsAny(IntPredicate matches) {
    for (int at = 0; at < entries.length; at = next(at)) {
      if ((entries[at] & RENAMED) == 0 && matches.test(entries[at])) {
        return true;
      }
    }
    return false;
  }

  /** Returns the tags of the writer's aliases for a field. */
  IntStream aliasesOf(int tag) {
    return starts()
        .filter(at -> entries[at] == (tag | RENAMED) && at + 1 < entries.length)
        .map(at -> entries[at + 1]);
  }

  boolean isEmpty() {
    return entries.length == 0;
  }

  private IntStream starts() {
    return IntStream.iterate(0, at -> at < entries.length, this::next);
  }

  private int next(int at) {
    return Math.min(entries.length, at + 1 + (entries[at] & RENAMED));
  }
}
