package io.actormesh.runtime.contract;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * A type that a service's actors persist as events, snapshots or durable state. It follows the same
 * rules as a message. Unlike a message, it cannot contain an {@code ActorRef} or a {@link
 * FormFile}.
 *
 * @param service the name of the service
 * @param name the name under which values are stored, derived from the type's simple name
 * @param shape the shape of the values
 * @hidden
 */
@ApiStatus.Internal
public record StoredType(String service, String name, Shape shape) {

  /**
   * Reads and validates the types that a service's actors persist.
   *
   * @throws ContractException if any type is invalid; the exception lists every problem
   */
  public static List<StoredType> of(String service, List<Class<?>> types) {
    return of(service, types, List.of());
  }

  /** Reads the types with the conversions of the service's contract. */
  public static List<StoredType> of(
      String service, List<Class<?>> types, List<TypeConversion> conversions) {
    return Subtypes.preferAnnotated(
        annotated -> read(service, types, new Conversions(conversions, true), annotated));
  }

  private static List<StoredType> read(
      String service, List<Class<?>> types, Conversions conversions, boolean annotated) {
    ContractFindings findings = new ContractFindings();
    ShapeReader shapes =
        new ShapeReader(new Subtypes(List.of(), types, annotated), conversions, findings);
    List<StoredType> stored = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (Class<?> type : types) {
      String name = WireNames.kebab(type.getSimpleName());
      if (!names.add(name)) {
        findings.add(
            type.getSimpleName(), "another stored type has the same name", "rename one of them");
      }
      shapes
          .read(type, Map.of(), type.getSimpleName())
          .ifPresent(shape -> stored.add(new StoredType(service, name, shape)));
    }
    shapes.checkRecursion();
    FormerNameRules.checkStoredTypes(service, stored, findings);
    stored.forEach(type -> FileForms.checkStored(type.shape(), findings));
    findings.throwIfAny(service);
    return List.copyOf(stored);
  }
}
