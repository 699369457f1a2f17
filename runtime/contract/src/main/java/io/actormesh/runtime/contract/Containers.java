package io.actormesh.runtime.contract;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The container types that contracts support. */
final class Containers {

  // Decoded collections are instances of ArrayList, LinkedHashSet and LinkedHashMap, so they can be
  // assigned to all of these types.
  private static final Map<Class<?>, Class<?>> KINDS =
      Map.of(
          Optional.class, Optional.class,
          Collection.class, List.class,
          List.class, List.class,
          ArrayList.class, List.class,
          Set.class, Set.class,
          HashSet.class, Set.class,
          LinkedHashSet.class, Set.class,
          Map.class, Map.class,
          HashMap.class, Map.class,
          LinkedHashMap.class, Map.class);

  private Containers() {}

  /**
   * Returns {@code Optional}, {@code List}, {@code Set} or {@code Map}, or empty if the type is not
   * a supported container.
   */
  static Optional<Class<?>> kindOf(Class<?> type) {
    return Optional.ofNullable(KINDS.get(type));
  }
}
