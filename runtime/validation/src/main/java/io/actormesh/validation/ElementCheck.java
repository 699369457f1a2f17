package io.actormesh.validation;

import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.failure.FieldError;
import jakarta.validation.groups.Default;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The check of each element of a streamed argument. The provider applies the constraints on the
 * element type of the {@code Source}. It does not cascade from a single property value, so this
 * class passes it the objects in the element. Thread-safe.
 *
 * @param constrained whether the element type or one of its type arguments has a constraint
 * @param depth the number of containers around the objects in an element
 * @param group the group in which the objects are validated, or null if they are not validated
 */
record ElementCheck(
    Provider provider,
    Class<?> message,
    String name,
    boolean constrained,
    int depth,
    @Nullable Class<?> group,
    ViolationPaths paths)
    implements MessageValidator.Check {

  /**
   * Returns the check of an operation's elements, or empty if they have no constraints.
   *
   * @param cascades whether the objects in the elements have constraints
   */
  static Optional<MessageValidator.Check> of(
      Operation<?> operation, Provider provider, boolean cascades) {
    boolean constrained =
        positions(operation, provider).stream()
            .anyMatch(each -> each.descriptor().hasConstraints());
    if (!constrained && !cascades) {
      return Optional.empty();
    }
    Shape element = operation.argumentElement().orElseThrow();
    return Optional.of(
        new ElementCheck(
            provider,
            operation.message().rawType(),
            operation.argumentName().orElseThrow(),
            constrained,
            Content.of(element).containers().size(),
            cascades ? group(operation, provider).orElse(null) : null,
            new ViolationPaths(element)));
  }

  /**
   * Returns the group in which the objects in the elements are validated, or empty if they are not.
   * An element that is itself an object needs no {@code Valid}.
   */
  static Optional<Class<?>> group(Operation<?> operation, Provider provider) {
    int depth = Content.of(operation.argumentElement().orElseThrow()).containers().size();
    return positions(operation, provider).stream()
        .filter(each -> each.path().size() == depth + 1 && each.cascadesToValue())
        .filter(each -> each.containers().stream().skip(1).allMatch(ElementCheck::isSupported))
        .<Class<?>>map(each -> each.convert(Default.class))
        .findFirst()
        .or(() -> depth == 0 ? Optional.of(Default.class) : Optional.empty());
  }

  /** Returns the metadata of the element type and its type arguments. */
  private static List<Position> positions(Operation<?> operation, Provider provider) {
    return Position.allOf(provider.metadata(operation.message().rawType())).stream()
        .filter(each -> !each.path().isEmpty())
        .filter(each -> operation.argumentName().equals(Optional.of(each.property())))
        .toList();
  }

  private static boolean isSupported(Class<?> container) {
    return container == Optional.class
        || Collection.class.isAssignableFrom(container)
        || Map.class.isAssignableFrom(container);
  }

  @Override
  public List<FieldError> errors(Object element) {
    List<FieldError> found = new ArrayList<>();
    if (constrained) {
      Object stream = SourceExtractor.holding(element);
      found.addAll(
          paths.describeValue(
              provider.violations(validator -> validator.validateValue(message, name, stream))));
    }
    if (group != null) {
      cascade(element, depth, name + "[]", found);
    }
    return ViolationPaths.sorted(found);
  }

  private void cascade(@Nullable Object value, int remaining, String path, List<FieldError> found) {
    if (value == null || found.size() >= Provider.MAX_VIOLATIONS) {
      return;
    }
    if (remaining == 0) {
      found.addAll(
          paths.describe(path, provider.violations(validator -> validator.validate(value, group))));
    } else if (value instanceof Optional<?> optional) {
      cascade(optional.orElse(null), remaining - 1, path, found);
    } else if (value instanceof Map<?, ?> map) {
      map.forEach(
          (key, each) -> cascade(each, remaining - 1, path + ViolationPaths.keyStep(key), found));
    } else {
      int index = 0;
      for (Object each : (Collection<?>) value) {
        cascade(each, remaining - 1, path + "[" + index++ + "]", found);
      }
    }
  }
}
