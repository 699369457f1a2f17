package io.actormesh.runtime.contract;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the concrete subtypes of an interface or class. For a sealed type, they are its permitted
 * subclasses. For an open type, they are the classes that the contract lists, and the classes that
 * are nested in the same top-level class as the type, the protocol or a listed class. The class
 * path is never scanned.
 */
final class Subtypes {

  private final Set<Class<?>> listed;
  private final boolean annotated;
  private final Set<Class<?>> candidates = new HashSet<>();
  private final Set<Class<?>> used = new HashSet<>();

  /**
   * Creates a finder.
   *
   * @param roots the types whose top-level classes are searched for all subtypes
   * @param listed the classes that the application named explicitly
   * @param annotated whether {@code JsonSubTypes} adds subtypes
   */
  Subtypes(Collection<Class<?>> roots, Collection<Class<?>> listed, boolean annotated) {
    this.annotated = annotated;
    this.listed = new LinkedHashSet<>(listed);
    Stream.concat(roots.stream(), listed.stream()).forEach(type -> addNest(type, candidates));
  }

  /**
   * Reads types with the subtypes in their annotations or, if that fails, without them. An
   * annotation that was written for Jackson may list types that a contract does not support.
   */
  static <T> T preferAnnotated(Function<Boolean, T> reader) {
    try {
      return reader.apply(true);
    } catch (ContractException invalid) {
      try {
        return reader.apply(false);
      } catch (ContractException alsoInvalid) {
        throw invalid;
      }
    }
  }

  private static void addNest(Class<?> type, Set<Class<?>> nest) {
    Class<?> top = type;
    while (top.getEnclosingClass() != null) {
      top = top.getEnclosingClass();
    }
    addNested(top, nest);
    addNested(type, nest);
  }

  private static void addNested(Class<?> type, Set<Class<?>> nest) {
    if (nest.add(type)) {
      declaredClasses(type).forEach(nested -> addNested(nested, nest));
    }
  }

  /**
   * Omits the classes that cannot be loaded, such as a persistent behavior in a client's program.
   */
  private static Stream<Class<?>> declaredClasses(Class<?> type) {
    try {
      return Stream.of(type.getDeclaredClasses());
    } catch (NoClassDefFoundError missingLibrary) {
      return Stream.of(type.getNestMembers())
          .filter(member -> type.equals(member.getDeclaringClass()));
    }
  }

  /** Returns all concrete subtypes, including the type itself if it is concrete. */
  List<Class<?>> of(Class<?> parent) {
    return of(parent, type -> false);
  }

  /**
   * Returns the concrete subtypes that other services can send to an actor. These exclude private
   * types, interfaces named {@code Internal}, the given types, and their subtypes.
   */
  List<Class<?>> messagesOf(Class<?> protocol, Set<Class<?>> excluded) {
    return of(
        protocol,
        type -> {
          used.add(type);
          return isInternal(type, excluded)
              || (PlainClasses.isPrivate(type) && !listed.contains(type));
        });
  }

  /** Returns whether a type is declared as internal, or is an interface named {@code Internal}. */
  static boolean isInternal(Class<?> type, Set<Class<?>> declared) {
    return declared.contains(type)
        || (type.isInterface() && type.getSimpleName().equals("Internal"));
  }

  private List<Class<?>> of(Class<?> parent, Predicate<Class<?>> isHidden) {
    Set<Class<?>> found = new LinkedHashSet<>();
    collect(parent, isHidden, found);
    return List.copyOf(found);
  }

  private void collect(Class<?> type, Predicate<Class<?>> isHidden, Set<Class<?>> found) {
    used.add(type);
    if (PlainClasses.isConcrete(type)) {
      found.add(type);
    }
    if (type.isEnum() || Modifier.isFinal(type.getModifiers())) {
      return;
    }
    List<Class<?>> permitted = permittedSubtypes(type);
    for (Class<?> subtype : permitted.isEmpty() ? openSubtypes(type, isHidden) : permitted) {
      if (!isHidden.test(subtype)) {
        collect(subtype, isHidden, found);
      }
    }
  }

  private static List<Class<?>> permittedSubtypes(Class<?> type) {
    return type.isSealed()
        ? List.of(type.getPermittedSubclasses())
        : KotlinClass.of(type).map(KotlinClass::sealedSubclasses).orElse(List.of());
  }

  /**
   * Returns the known subtypes of an open type in alphabetical order, except the subtypes of a
   * hidden type.
   */
  private List<Class<?>> openSubtypes(Class<?> type, Predicate<Class<?>> isHidden) {
    Set<Class<?>> known = new HashSet<>(candidates);
    addNest(type, known);
    // A concrete class that became a union would change its stored format.
    if (annotated && !PlainClasses.isConcrete(type)) {
      known.addAll(Annotations.jsonSubtypes(type));
    }
    List<Class<?>> subtypes =
        known.stream().filter(each -> each != type && type.isAssignableFrom(each)).toList();
    List<Class<?>> hidden = subtypes.stream().filter(isHidden).toList();
    return subtypes.stream()
        .filter(
            each ->
                listed.contains(each)
                    || hidden.stream().noneMatch(parent -> parent.isAssignableFrom(each)))
        .sorted(Comparator.comparing(Class::getName))
        .toList();
  }

  /** Returns whether a search has reached the type or a class that is nested in it. */
  boolean wasReached(Class<?> type) {
    return used.contains(type) || Stream.of(type.getDeclaredClasses()).anyMatch(this::wasReached);
  }
}
