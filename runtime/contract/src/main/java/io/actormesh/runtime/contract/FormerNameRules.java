package io.actormesh.runtime.contract;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Rejects a {@link FormerName} that a sibling also has, as its current or its former name. A value
 * carries only its name, so a reader could not tell to which of the two it belongs.
 */
final class FormerNameRules {
  /** A field, a constant or a type, with the names under which its values are read. */
  private record Element(String label, String name, List<String> formerNames) {}

  private FormerNameRules() {}

  static void checkFields(CompositeShape shape, ContractFindings findings) {
    check(
        IntStream.range(0, shape.components().size()).boxed().toList(),
        i -> {
          String name = shape.components().get(i).name();
          return new Element(name, name, FormerNames.ofComponent(shape, i));
        },
        shape.rawType().getSimpleName(),
        findings);
  }

  static void checkConstants(Shape.Constants shape, ContractFindings findings) {
    check(
        shape.constants(),
        each -> new Element(each.name(), each.name(), FormerNames.ofConstant(each)),
        shape.rawType().getSimpleName(),
        findings);
  }

  static void checkSubtypes(UnionShape shape, ContractFindings findings) {
    check(
        shape.members(),
        each -> {
          Class<?> type = each.shape().rawType();
          return new Element(type.getSimpleName(), each.name(), FormerNames.ofType(type));
        },
        shape.rawType().getSimpleName(),
        findings);
  }

  static void checkStoredTypes(String service, List<StoredType> types, ContractFindings findings) {
    check(types, each -> inService(service, each.name(), each.shape()), service, findings);
  }

  static <C> void checkMessages(
      String service, List<Operation<C>> operations, ContractFindings findings) {
    check(operations, each -> inService(service, each.name(), each.message()), service, findings);
  }

  private static Element inService(String service, String name, Shape shape) {
    Class<?> type = shape.rawType();
    return new Element(
        type.getSimpleName(), service + "/" + name, FormerNames.qualified(service, type));
  }

  private static <T> void check(
      List<T> siblings, Function<T, Element> describe, String location, ContractFindings findings) {
    List<Element> elements = siblings.stream().map(describe).toList();
    Map<String, Element> owners = new HashMap<>();
    elements.forEach(element -> owners.put(element.name(), element));
    for (Element element : elements) {
      for (String former : element.formerNames()) {
        Element owner = owners.computeIfAbsent(former, unowned -> element);
        if (!owner.equals(element)) {
          report(element, former, owner, location, findings);
        }
      }
    }
  }

  private static void report(
      Element renamed, String former, Element owner, String location, ContractFindings findings) {
    findings.add(
        location,
        renamed.label()
            + " has the @FormerName '"
            + former
            + "', but values with that name would be read as "
            + owner.label(),
        owner.name().equals(former)
            ? "give "
                + owner.label()
                + " a name that no release has used; or, if those values belong to "
                + owner.label()
                + ", remove the former name"
            : "keep that former name on only one of them");
  }
}
