package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Copies the fields that only another release knows from a stored value to the value that replaces
 * it. The result is as if the current release had updated only the fields that it knows.
 */
public final class UnknownFields {
  /**
   * The result of a copy.
   *
   * @param bytes the new value with the unknown fields
   * @param kept the unknown fields that the new value contains
   * @param hasUnknown whether the next value needs a copy too, if only of fields that are null
   * @param dropped the unknown fields of objects that are gone, if others may have replaced them
   */
  @SuppressWarnings("ArrayRecordComponent") // The bytes are only passed on, and never compared.
  public record Result(byte[] bytes, Set<String> kept, boolean hasUnknown, Set<String> dropped) {}

  /** The earlier object of each later one that has been matched. */
  private final Map<StoredObject, StoredObject> sources = new HashMap<>();

  private final Set<StoredObject> used = new HashSet<>();

  private UnknownFields() {}

  static Result copy(
      Shape fromShape,
      byte[] from,
      Shape toShape,
      byte[] to,
      Function<CompositeShape, RecordFields> rules)
      throws IOException {
    Object tree = CborTree.read(to);
    List<StoredObject> earlierRoots = StoredObject.in(fromShape, CborTree.read(from), rules);
    List<StoredObject> laterRoots = StoredObject.in(toShape, tree, rules);
    List<StoredObject> earlier = withDescendants(earlierRoots);
    List<StoredObject> later = withDescendants(laterRoots);

    UnknownFields matches = new UnknownFields();
    matches.matchSiblings(earlierRoots, laterRoots);
    // An object can also move unchanged to another parent, such as the next subtype of a state.
    matches.match(earlier, later, StoredObject::content);

    Set<String> kept = new TreeSet<>();
    boolean hasUnknown = false;
    for (Map.Entry<StoredObject, StoredObject> pair : matches.sources.entrySet()) {
      hasUnknown |= pair.getKey().adoptUnknownFields(pair.getValue());
      pair.getValue().unknownFields().forEach(kept::add);
    }
    Set<String> dropped = new TreeSet<>();
    if (matches.sources.size() < later.size()) {
      earlier.stream()
          .filter(object -> !matches.used.contains(object))
          .flatMap(StoredObject::unknownFields)
          .forEach(dropped::add);
    }
    return new Result(hasUnknown ? CborTree.write(tree) : to, kept, hasUnknown, dropped);
  }

  private static List<StoredObject> withDescendants(List<StoredObject> roots) {
    return roots.stream().flatMap(StoredObject::withDescendants).toList();
  }

  /** Matches the objects within two versions of one object, strongest evidence first. */
  private void matchSiblings(List<StoredObject> earlier, List<StoredObject> later) {
    match(earlier, later, object -> List.of(object.place().path(), object.content()));
    match(
        earlier,
        later.stream().filter(object -> object.place().isMapValue()).toList(),
        StoredObject::identity);
    match(earlier, later, StoredObject::content);
    match(earlier, later, StoredObject::identity);
  }

  private void match(
      List<StoredObject> earlier, List<StoredObject> later, Function<StoredObject, Object> key) {
    if (later.stream().allMatch(sources::containsKey)) {
      return;
    }
    Map<Object, Deque<StoredObject>> candidates = new HashMap<>();
    for (StoredObject object : earlier) {
      if (!used.contains(object)) {
        candidates.computeIfAbsent(key.apply(object), unused -> new ArrayDeque<>(1)).add(object);
      }
    }
    for (StoredObject object : later) {
      Deque<StoredObject> same =
          sources.containsKey(object) ? null : candidates.get(key.apply(object));
      while (same != null && !same.isEmpty() && !sources.containsKey(object)) {
        StoredObject source = same.remove();
        if (used.add(source)) {
          sources.put(object, source);
          matchSiblings(source.children(), object.children());
        }
      }
    }
  }
}
