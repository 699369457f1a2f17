package io.actormesh.runtime.contract;

import java.lang.reflect.AnnotatedElement;
import java.util.Arrays;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Utility methods that read {@link FormerName} annotations and return the names in their stored
 * form.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class FormerNames {

  private FormerNames() {}

  /** Returns the former names of a type, in kebab case. */
  public static List<String> ofType(Class<?> type) {
    return of(type).stream().map(WireNames::kebab).toList();
  }

  /** Returns the former names of the component at the given position. */
  public static List<String> ofComponent(CompositeShape shape, int component) {
    return shape.declaration(component).annotations().stream()
        .filter(FormerName.class::isInstance)
        .flatMap(former -> Arrays.stream(((FormerName) former).value()))
        .toList();
  }

  /** Returns the former names of an enum constant. */
  public static List<String> ofConstant(Enum<?> constant) {
    return Arrays.stream(constant.getDeclaringClass().getFields())
        .filter(field -> field.getName().equals(constant.name()))
        .flatMap(field -> of(field).stream())
        .toList();
  }

  /**
   * Returns the former names of a stored type or reminder, each in the form {@code service/name}.
   */
  public static List<String> qualified(String service, Class<?> type) {
    return ofType(type).stream()
        .map(name -> name.contains("/") ? name : service + "/" + name)
        .toList();
  }

  private static List<String> of(AnnotatedElement element) {
    FormerName former = element.getAnnotation(FormerName.class);
    return former == null ? List.of() : List.of(former.value());
  }
}
