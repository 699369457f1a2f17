package io.actormesh.runtime.codec.jackson;

import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  private UnknownFields() {}

  public static Result copy(
      Shape fromShape,
      byte[] from,
      Shape toShape,
      byte[] to,
      Function<CompositeShape, RecordFields> rules)
      throws IOException {
    Object tree = CborTree.read(to);
    List<StoredObject> earlier = StoredObject.in(fromShape, CborTree.read(from), rules);
    List<StoredObject> later = StoredObject.in(toShape, tree, rules);
    Map<StoredObject, StoredObject> sources = ObjectMatcher.match(earlier, later);

    Set<String> kept = new TreeSet<>();
    boolean hasUnknown = false;
    for (Map.Entry<StoredObject, StoredObject> pair : sources.entrySet()) {
      hasUnknown |= pair.getKey().adoptUnknownFields(pair.getValue());
      pair.getValue().unknownFields().forEach(kept::add);
    }
    Set<String> dropped = new TreeSet<>();
    Set<Optional<Object>> ids = new HashSet<>(Set.of(Optional.empty()));
    StoredObject.withDescendants(earlier).forEach(object -> ids.add(object.id()));
    if (mayHaveLostFields(later, sources.keySet(), ids)) {
      Set<StoredObject> used = new HashSet<>(sources.values());
      StoredObject.withDescendants(earlier).stream()
          .filter(object -> !used.contains(object))
          .flatMap(StoredObject::unknownFields)
          .forEach(dropped::add);
    }
    return new Result(hasUnknown ? CborTree.write(tree) : to, kept, hasUnknown, dropped);
  }

  /** Returns whether an object has no match, unless it is new because it has a new ID. */
  private static boolean mayHaveLostFields(
      List<StoredObject> later, Set<StoredObject> matched, Set<Optional<Object>> earlierIds) {
    return later.stream()
        .anyMatch(
            object ->
                matched.contains(object)
                    ? mayHaveLostFields(object.children(), matched, earlierIds)
                    : earlierIds.contains(object.id()));
  }
}
