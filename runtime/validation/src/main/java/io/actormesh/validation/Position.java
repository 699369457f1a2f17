package io.actormesh.validation;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import jakarta.validation.GroupSequence;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.CascadableDescriptor;
import jakarta.validation.metadata.ConstraintDescriptor;
import jakarta.validation.metadata.ContainerDescriptor;
import jakarta.validation.metadata.ContainerElementTypeDescriptor;
import jakarta.validation.metadata.ElementDescriptor;
import jakarta.validation.metadata.GroupConversionDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class, property or type argument for which the provider has metadata.
 *
 * @param property the name of the property, or an empty string for the class
 * @param path the type arguments that lead here, as in {@link DeclaredConstraint#path}
 * @param containers the container class of each step of the path, or {@code Object} where the
 *     provider omits it: for a step without constraints that leads to no cascade
 */
record Position(
    String property, List<Integer> path, List<Class<?>> containers, ElementDescriptor descriptor) {

  static List<Position> allOf(BeanDescriptor bean) {
    List<Position> all = new ArrayList<>();
    all.add(new Position("", List.of(), List.of(), bean));
    bean.getConstrainedProperties()
        .forEach(each -> new Position(each.getPropertyName(), List.of(), List.of(), each).add(all));
    return all;
  }

  private void add(List<Position> all) {
    all.add(this);
    for (ContainerElementTypeDescriptor element :
        ((ContainerDescriptor) descriptor).getConstrainedContainerElementTypes()) {
      int index =
          Objects.requireNonNullElse(
              element.getTypeArgumentIndex(), DeclaredConstraint.ARRAY_ELEMENT);
      new Position(
              property,
              append(path, index),
              append(
                  containers,
                  Objects.<Class<?>>requireNonNullElse(element.getContainerClass(), Object.class)),
              element)
          .add(all);
    }
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /** Returns whether the provider has read the constraint, in any group. */
  boolean has(DeclaredConstraint declared) {
    return matches(declared, descriptor.getConstraintDescriptors());
  }

  /** Returns whether the provider applies the constraint when it validates the groups. */
  boolean enforces(DeclaredConstraint declared, Set<Class<?>> groups) {
    return matches(declared, constraints(groups));
  }

  Set<ConstraintDescriptor<?>> constraints(Set<Class<?>> groups) {
    return descriptor
        .findConstraints()
        .unorderedAndMatchingGroups(groups.toArray(Class<?>[]::new))
        .getConstraintDescriptors();
  }

  private boolean matches(DeclaredConstraint declared, Set<ConstraintDescriptor<?>> constraints) {
    return declared.isOn(property)
        && declared.path().equals(path)
        && constraints.stream()
            .anyMatch(each -> declared.annotation().equals(each.getAnnotation()));
  }

  /** Returns whether the provider cascades from here to a value or an element, but not a key. */
  boolean cascadesToValue() {
    for (int i = 0; i < path.size(); i++) {
      if (path.get(i) == 0 && Map.class.isAssignableFrom(containers.get(i))) {
        return false;
      }
    }
    return descriptor instanceof CascadableDescriptor cascade && cascade.isCascaded();
  }

  /** Returns the groups that apply behind a cascade, including the members of a sequence. */
  Set<Class<?>> groupsBehind(Set<Class<?>> groups) {
    return groups.stream()
        .map(this::convert)
        .flatMap(group -> expand(group).stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the target of the group conversion for a group, or the group if there is none. */
  Class<?> convert(Class<?> group) {
    for (GroupConversionDescriptor each :
        ((CascadableDescriptor) descriptor).getGroupConversions()) {
      if (each.getFrom() == group) {
        return each.getTo();
      }
    }
    return group;
  }

  /** Returns a group and, if it is a sequence, its direct and indirect members. */
  static Set<Class<?>> expand(Class<?> group) {
    List<Class<?>> all = new ArrayList<>(List.of(group));
    for (int i = 0; i < all.size(); i++) {
      GroupSequence sequence = all.get(i).getAnnotation(GroupSequence.class);
      if (sequence != null) {
        Stream.of(sequence.value()).filter(each -> !all.contains(each)).forEach(all::add);
      }
    }
    return Set.copyOf(all);
  }
}
