package io.actormesh.runtime.codec.jackson;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the object of an earlier value from which each object of a later value derives. In doubt,
 * it matches nothing, because another object's data is worse than a reported loss.
 */
final class ObjectMatcher {
  private final Map<StoredObject, StoredObject> sources = new HashMap<>();
  private final Set<StoredObject> used = new HashSet<>();

  private ObjectMatcher() {}

  /** Returns the earlier object of each later one that has a match, given the outermost objects. */
  static Map<StoredObject, StoredObject> match(
      List<StoredObject> earlier, List<StoredObject> later) {
    ObjectMatcher matcher = new ObjectMatcher();
    matcher.matchSiblings(earlier, later);
    // An object can also move to another parent, such as the next subtype of a state.
    List<StoredObject> allEarlier = StoredObject.withDescendants(earlier);
    List<StoredObject> allLater = StoredObject.withDescendants(later);
    matcher.matchBy(allEarlier, allLater, object -> Optional.of(object.content()));
    matcher.matchBy(allEarlier, allLater, StoredObject::id);
    return matcher.sources;
  }

  /** Matches the objects within two versions of one object, strongest evidence first. */
  private void matchSiblings(List<StoredObject> earlier, List<StoredObject> later) {
    matchBy(earlier, later, object -> Optional.of(List.of(object.location(), object.content())));
    matchBy(earlier, later, object -> byPlace(object).filter(any -> object.place().isMapValue()));
    matchBy(earlier, later, object -> Optional.of(object.content()));
    matchBy(earlier, later, ObjectMatcher::byPlace);
    if (later.stream().allMatch(sources::containsKey)) {
      return;
    }
    Map<Object, List<StoredObject>> before = collections(earlier);
    collections(later)
        .forEach(
            (location, elements) ->
                matchElements(before.getOrDefault(location, List.of()), elements));
  }

  /** Identifies an object that is not an element by its place, unless its ID has changed. */
  private static Optional<Object> byPlace(StoredObject object) {
    return object.place().index() < 0
        ? Optional.of(List.of(object.location(), object.id()))
        : Optional.empty();
  }

  private static Map<Object, List<StoredObject>> collections(List<StoredObject> objects) {
    return objects.stream()
        .filter(object -> object.place().index() >= 0)
        .collect(groupingBy(StoredObject::location, LinkedHashMap::new, toList()));
  }

  /** Matches the modified elements of a list or set. */
  private void matchElements(List<StoredObject> earlier, List<StoredObject> later) {
    Optional<String> key =
        later.get(0).identifyingFields().stream()
            .filter(field -> isUnique(earlier, field) && isUnique(later, field))
            .findFirst();
    if (key.isPresent()) {
      matchBy(earlier, later, object -> object.valueOf(key.get()));
    } else if (earlier.size() == later.size() && keepPositions(later)) {
      matchBy(earlier, later, object -> Optional.of(object.place().index()));
    }
  }

  private static boolean isUnique(List<StoredObject> elements, String field) {
    return elements.stream().flatMap(each -> each.valueOf(field).stream()).distinct().count()
        == elements.size();
  }

  private boolean keepPositions(List<StoredObject> later) {
    return later.stream()
        .allMatch(each -> sources.getOrDefault(each, each).place().index() == each.place().index());
  }

  /** Matches the remaining objects that have equal keys, in their order. */
  private void matchBy(
      List<StoredObject> earlier,
      List<StoredObject> later,
      Function<StoredObject, Optional<Object>> key) {
    List<StoredObject> open = later.stream().filter(each -> !sources.containsKey(each)).toList();
    if (open.isEmpty()) {
      return;
    }
    Map<Optional<Object>, List<StoredObject>> candidates =
        earlier.stream().filter(each -> !used.contains(each)).collect(groupingBy(key));
    candidates.remove(Optional.empty());
    open.stream()
        .collect(groupingBy(key, LinkedHashMap::new, toList()))
        .forEach((value, group) -> matchInOrder(candidates.getOrDefault(value, List.of()), group));
  }

  private void matchInOrder(List<StoredObject> earlier, List<StoredObject> later) {
    // If one of several indistinguishable objects was removed, nothing shows which one.
    if (earlier.size() > later.size() && !haveEqualUnknownFields(earlier)) {
      return;
    }
    for (int i = 0; i < Math.min(earlier.size(), later.size()); i++) {
      if (!sources.containsKey(later.get(i)) && used.add(earlier.get(i))) {
        sources.put(later.get(i), earlier.get(i));
        matchSiblings(earlier.get(i).children(), later.get(i).children());
      }
    }
  }

  private static boolean haveEqualUnknownFields(List<StoredObject> objects) {
    return objects.stream()
            .map(each -> each.withDescendants().map(StoredObject::unknownContent).toList())
            .distinct()
            .count()
        == 1;
  }
}
