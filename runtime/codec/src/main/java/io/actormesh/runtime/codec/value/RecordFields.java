package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.WireNames;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Matches the fields that any version of a type has written to the components of this version. All
 * binary codecs share these rules for added, removed and renamed fields. Thread-safe.
 */
public final class RecordFields {
  /** The value of a component that has not been read. Null is a valid value. */
  public static final Object UNREAD = new Object();

  private final CompositeShape shape;
  private final Component[] components;
  private final Map<Integer, Integer> byName = new HashMap<>();
  private final Map<Integer, Integer> byAlias = new HashMap<>();
  private final Set<Integer> removed;
  private final boolean ignoresUnknown;
  private final FieldNote renames;
  private final byte[] completeNote;
  private final boolean stored;
  private final boolean hasNote;
  private final EvolutionLog log;

  public RecordFields(CompositeShape shape, boolean stored) {
    this.shape = shape;
    this.stored = stored;
    this.components = shape.components().toArray(Component[]::new);
    List<List<String>> aliases = Aliases.ofComponents(shape);
    FieldNote note = FieldNote.COMPLETE;
    for (int i = 0; i < components.length; i++) {
      byName.put(components[i].tag(), i);
      for (String alias : aliases.get(i)) {
        byAlias.put(WireNames.tag(alias), i);
        note = note.withAlias(components[i].tag(), WireNames.tag(alias));
      }
    }
    this.removed =
        Aliases.removedFields(shape).stream().map(WireNames::tag).collect(Collectors.toSet());
    this.ignoresUnknown = Aliases.ignoresUnknown(shape);
    this.renames = note;
    this.completeNote = note.toBytes();
    // A record has no initial values, so its messages do not pay for a note unless they need one.
    this.hasNote = stored || shape.isPlainClass() || !note.isEmpty();
    this.log = new EvolutionLog(shape);
  }

  /** Returns whether an encoded object starts with a {@link FieldNote}. */
  public boolean hasNote() {
    return hasNote;
  }

  /** Returns the values of all components of an object. */
  public @Nullable Object[] valuesOf(Object object) {
    @Nullable Object[] values = new @Nullable Object[components.length];
    for (int i = 0; i < values.length; i++) {
      try {
        values[i] = shape.value(object, i);
      } catch (RuntimeException thrown) {
        throw SecretFields.inComponent(FieldProblem.whileWriting(thrown), shape, i);
      }
    }
    return values;
  }

  /** Returns the encoded note for an object's values. The array must not be modified. */
  public byte[] note(@Nullable Object[] values) {
    FieldNote note = renames;
    int[] omitted = null;
    int count = 0;
    for (int i = 0; i < values.length; i++) {
      Object value = values[i];
      if (value == null || !AbsentValues.isSent(shape, i, value)) {
        omitted = omitted == null ? new int[values.length - i] : omitted;
        omitted[count++] = components[i].tag();
      } else if (stored && AbsentValues.isExplicitZero(components[i].shape(), value)) {
        note = note.withExplicit(components[i].tag());
      }
    }
    note = omitted == null ? note : note.withOmitted(omitted, count);
    return note == renames ? completeNote : note.toBytes();
  }

  /** Returns an array with one {@link #UNREAD} for each component. */
  public @Nullable Object[] unread() {
    @Nullable Object[] values = new @Nullable Object[components.length];
    Arrays.fill(values, UNREAD);
    return values;
  }

  /** Returns the index of the component for a field that the writer has, or -1 if there is none. */
  public int position(int tag, FieldNote note) {
    Integer named = byName.get(tag);
    if (named != null) {
      return named;
    }
    int position = byAlias.getOrDefault(tag, -1);
    if (position < 0 && !note.isEmpty()) {
      position =
          note.aliasesOf(tag)
              .map(alias -> byName.getOrDefault(alias, byAlias.getOrDefault(alias, -1)))
              .filter(found -> found >= 0)
              .findFirst()
              .orElse(-1);
    }
    // If the writer has both names, they are different fields.
    return position >= 0 && note.omits(components[position].tag()) ? -1 : position;
  }

  /** Returns whether a component may already have a value, which its current name then replaces. */
  public boolean hasAlias(int component) {
    return byAlias.containsValue(component);
  }

  /** Returns whether a field has no component here, and was not declared as removed. */
  public boolean isUnknown(int tag, FieldNote note) {
    return position(tag, note) < 0 && !removed.contains(tag);
  }

  /** Returns whether the type declares that the values of unknown fields may be dropped. */
  public boolean ignoresUnknown() {
    return ignoresUnknown;
  }

  /**
   * Replaces each unread value with a default. The default of a field that the writer's version
   * lacks is its initial value.
   *
   * @param unknown the description of a field that was skipped, if any
   * @param drift receives the differences from the writer's version, if it is not null
   */
  public void complete(
      @Nullable Object[] values, FieldNote note, @Nullable String unknown, @Nullable Drift drift) {
    // Without a note, only a missing primitive proves that the writer had another version.
    boolean otherVersion = !note.isPresent() && lacksPrimitive(values);
    boolean ambiguous = false;
    for (int i = 0; i < values.length; i++) {
      if (values[i] != UNREAD) {
        continue;
      }
      boolean lacked = note.isPresent() ? !isOmitted(i, note) : isPrimitive(i);
      values[i] =
          lacked || otherVersion
              ? shape.initialOr(i, AbsentValues.defaultValue(components[i].shape()))
              : shape.missing(AbsentValues.missingValue(shape, i, false));
      ambiguous |= !note.isPresent();
      if (note.isPresent() && !lacked && isPrimitive(i)) {
        log.onNullAsZero(i);
      }
      if (lacked && unknown != null && drift == null) {
        log.onPossibleRename(unknown, i);
      }
      if (lacked && drift != null) {
        drift.onMissingField(shape + "." + components[i].name());
      } else if (!note.isPresent() && unknown != null && drift != null) {
        drift.onPossiblyMissingField(shape + "." + components[i].name());
      }
    }
    if (ambiguous && shape.isPlainClass()) {
      log.onAmbiguousValues(values, otherVersion);
    }
    if (drift != null && (unknown != null || note.omitsAny(tag -> isUnknown(tag, note)))) {
      drift.onUnknownField((unknown == null ? "a field" : unknown) + " of " + shape);
    }
  }

  private boolean isOmitted(int component, FieldNote note) {
    return note.omits(components[component].tag())
        || note.omitsAny(tag -> position(tag, note) == component);
  }

  private boolean lacksPrimitive(@Nullable Object[] values) {
    for (int i = 0; i < values.length; i++) {
      if (values[i] == UNREAD && isPrimitive(i)) {
        return true;
      }
    }
    return false;
  }

  private boolean isPrimitive(int component) {
    return components[component].shape().rawType().isPrimitive();
  }
}
