package io.actormesh.validation;

import io.actormesh.runtime.codec.mapping.DeclaredConstraint;
import io.actormesh.runtime.codec.mapping.DeclaredConstraints;
import io.actormesh.runtime.codec.mapping.MappingProblem;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import jakarta.validation.groups.Default;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of the declared constraints of a request with the metadata of the provider. It
 * follows the cascades of the provider, and runs the {@link Trial} of each class that they reach.
 */
final class Coverage {

  private static final Set<Class<?>> DEFAULT = Set.of(Default.class);

  /** A class that the provider validates; it has no shape if the contract converts its values. */
  private record Visit(Class<?> type, @Nullable CompositeShape shape, Set<Class<?>> groups) {}

  private final Provider provider;
  private final Set<Visit> visited = new HashSet<>();
  private final Map<Class<?>, List<DeclaredConstraint>> enforced = new HashMap<>();
  private final Set<MappingProblem> problems = new LinkedHashSet<>();
  private boolean constrained;
  private boolean checksMessage;

  private Coverage(Provider provider) {
    this.provider = provider;
  }

  /** Compares the request of an operation. Throws a {@link Trial.Failure} for an unusable class. */
  static Coverage of(Operation<?> operation, Provider provider) {
    Coverage coverage = new Coverage(provider);
    CompositeShape message = operation.message();
    coverage.visit(new Visit(message.rawType(), message, DEFAULT), operation.argumentName());
    coverage.checksMessage = coverage.constrained;
    coverage.constrained = false;
    coverage.visited.clear();
    operation.argumentElement().ifPresent(element -> coverage.visitStream(operation, element));
    return coverage;
  }

  /** Returns the coverage of a request that is not validated at all. */
  static Coverage none(Operation<?> operation, Provider provider, Gap gap) {
    Coverage coverage = new Coverage(provider);
    coverage.skip(operation.message(), gap);
    operation.argumentElement().ifPresent(element -> coverage.skip(element, gap));
    return coverage;
  }

  /** Returns whether the provider reaches a constraint from the message. */
  boolean checksMessage() {
    return checksMessage;
  }

  /** Returns whether a class in the stream elements has an enforced constraint. */
  boolean checksElements() {
    return constrained;
  }

  Map<Class<?>, List<DeclaredConstraint>> enforced() {
    return Map.copyOf(enforced);
  }

  List<MappingProblem> problems() {
    return List.copyOf(problems);
  }

  private void visitStream(Operation<?> operation, Shape element) {
    Class<?> message = operation.message().rawType();
    String name = operation.argumentName().orElseThrow();
    Content content = Content.of(element);
    ElementCheck.group(operation, provider)
        .ifPresentOrElse(
            group -> visitObjects(content, Position.expand(group), message, name),
            () -> skip(element, gapAt(message, name)));
  }

  private void visit(Visit visit, Optional<String> stream) {
    if (!visited.add(visit)) {
      return;
    }
    Class<?> type = visit.type();
    provider.trial.run(type, visit.groups());
    List<Position> positions = Position.allOf(provider.metadata(type));
    List<DeclaredConstraint> declared = DeclaredConstraints.of(type);
    constrained |= provider.metadata(type).isBeanConstrained();
    compare(visit, declared, positions);
    Set<String> done = new HashSet<>(stream.stream().toList());
    CompositeShape shape = visit.shape();
    for (int i = 0; shape != null && i < shape.components().size(); i++) {
      CompositeShape.Component component = shape.components().get(i);
      done.add(component.name());
      cascade(visit, positions, component.name(), component.shape(), shape.isConverted(i));
    }
    for (Position position : positions) {
      String name = position.property();
      if (position.cascadesToValue() && done.add(name)) {
        declared.stream()
            .filter(each -> each.isOn(name))
            .flatMap(each -> DeclaredConstraints.shapeOf(type, each.source()).stream())
            .findFirst()
            .ifPresent(value -> cascade(visit, positions, name, value, false));
      }
    }
  }

  private void compare(Visit visit, List<DeclaredConstraint> declared, List<Position> positions) {
    List<DeclaredConstraint> effective = new ArrayList<>();
    Map<Gap, List<DeclaredConstraint>> gaps = new LinkedHashMap<>();
    for (DeclaredConstraint each : declared) {
      if (positions.stream().anyMatch(position -> position.enforces(each, visit.groups()))) {
        effective.add(each);
      } else {
        gaps.computeIfAbsent(gapOf(each, positions), gap -> new ArrayList<>()).add(each);
      }
    }
    enforced.merge(
        visit.type(), effective, (first, next) -> first.stream().filter(next::contains).toList());
    gaps.forEach((gap, constraints) -> report(visit.type(), constraints, gap));
  }

  private Gap gapOf(DeclaredConstraint declared, List<Position> positions) {
    if (declared.isJavax()) {
      return Gap.JAVAX;
    }
    return positions.stream().anyMatch(position -> position.has(declared))
        ? Gap.GROUP
        : provider.exclusions.sources().getOrDefault(declared.source(), Gap.PLACEMENT);
  }

  /**
   * Visits the objects in a property if the provider cascades to them, and otherwise skips them.
   */
  private void cascade(
      Visit owner, List<Position> positions, String name, Shape shape, boolean converted) {
    Content content = Content.of(shape);
    Set<Class<?>> groups = new HashSet<>();
    for (Position position : positions) {
      if (!position.property().equals(name) || !position.cascadesToValue()) {
        continue;
      }
      Class<?> declared = position.descriptor().getElementClass();
      Set<Class<?>> behind = position.groupsBehind(owner.groups());
      boolean onField = position.path().isEmpty();
      if (converted && onField && !content.isStandardContainer(declared)) {
        visit(new Visit(declared, null, behind), Optional.empty());
      } else if (position.path().size() == content.containers().size()
          || (onField && provider.trial.cascadesThrough(content::wrap))) {
        groups.addAll(behind);
      }
    }
    if (groups.isEmpty()) {
      skip(shape, gapAt(owner.type(), name));
    } else {
      visitObjects(content, groups, owner.type(), name);
    }
  }

  private void visitObjects(Content content, Set<Class<?>> groups, Class<?> owner, String name) {
    for (CompositeShape each : content.objects()) {
      visit(new Visit(each.rawType(), each.isWrapper() ? null : each, groups), Optional.empty());
      if (each.isWrapper()) {
        skip(each, gapAt(owner, name));
      }
    }
  }

  private Gap gapAt(Class<?> owner, String property) {
    return DeclaredConstraints.of(owner).stream()
        .filter(each -> each.isOn(property))
        .flatMap(each -> Stream.ofNullable(provider.exclusions.sources().get(each.source())))
        .findFirst()
        .map(gap -> gap.in(owner.getSimpleName() + "." + property))
        .orElseGet(() -> Gap.notCascaded(owner.getSimpleName() + "." + property));
  }

  /** Reports all constraints in a value that the provider does not reach. */
  private void skip(Shape shape, Gap gap) {
    for (Shape part : Shapes.parts(shape)) {
      if (part instanceof CompositeShape composite && !composite.isWrapper()) {
        enforced.put(part.rawType(), List.of());
        report(part.rawType(), DeclaredConstraints.of(part.rawType()), gap);
      }
    }
  }

  private void report(Class<?> type, List<DeclaredConstraint> constraints, Gap gap) {
    DeclaredConstraints.unenforced(type, constraints, gap.reason(), gap.fix())
        .ifPresent(problems::add);
  }
}
