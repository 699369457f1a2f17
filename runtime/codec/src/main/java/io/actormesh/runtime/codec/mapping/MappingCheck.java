package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.codec.mapping.MappingProblem.Kind;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.JsonForm;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The problems in the JSON mapping of the operations that are exposed over HTTP.
 *
 * @param errors the problems that make the JSON ambiguous or that could reveal data
 * @param warnings the annotations and getters that do not take effect
 */
public record MappingCheck(List<MappingProblem> errors, List<MappingProblem> warnings) {

  /** Checks all types that occur in the requests and replies of the operations. */
  public static MappingCheck of(Collection<? extends Operation<?>> operations) {
    ReachableShapes shapes = new ReachableShapes();
    operations.forEach(shapes::add);
    operations.forEach(operation -> operation.errors().values().forEach(shapes::addReply));
    Set<MappingProblem> errors = new LinkedHashSet<>();
    Set<MappingProblem> warnings = new LinkedHashSet<>();
    for (Shape shape : shapes.inReplies()) {
      for (MappingProblem problem : problems(shape, shapes, true)) {
        if (problem.kind() == Kind.CONFLICT || problem.kind() == Kind.DISCLOSURE) {
          errors.add(problem);
        } else if (problem.kind() != Kind.REQUEST_DIFFERENCE) {
          warnings.add(problem);
        }
      }
    }
    for (Shape shape : shapes.inRequests()) {
      for (MappingProblem problem : problems(shape, shapes, false)) {
        if (problem.kind() == Kind.CONFLICT) {
          errors.add(problem);
        } else if (problem.kind() != Kind.REPLY_DIFFERENCE && !errors.contains(problem)) {
          warnings.add(problem);
        }
      }
    }
    return new MappingCheck(List.copyOf(errors), List.copyOf(warnings));
  }

  private static List<MappingProblem> problems(Shape shape, ReachableShapes shapes, boolean reply) {
    if (shape instanceof CompositeShape wrapper && wrapper.isWrapper()) {
      return wrapper.jsonForm().orElse(null) instanceof JsonForm.Unavailable none
          ? problem(Kind.CONFLICT, wrapper.toString(), none.problem(), none.fix())
          : List.of();
    }
    List<MappingProblem> problems = new ArrayList<>();
    if (shape instanceof Shape.Constants constants) {
      problems.addAll(EnumMapping.of(constants).problems());
    } else if (shape instanceof CompositeShape composite) {
      ValueMapping single = ValueMapping.of(composite);
      boolean message = shapes.isMessage(composite);
      problems.addAll(valueProblems(composite, single, message, reply));
      if (message || (reply ? single.value() : single.creator()).isEmpty()) {
        problems.addAll(shapes.mapping(composite).problems());
      }
    } else if (!(shape instanceof UnionShape)) {
      return problems;
    }
    problems.addAll(UnsupportedAnnotations.ofType(ClassMembers.of(shape.rawType())));
    return problems;
  }

  private static List<MappingProblem> valueProblems(
      CompositeShape shape, ValueMapping single, boolean message, boolean reply) {
    if (!single.annotated()) {
      return List.of();
    }
    ClassMembers members = ClassMembers.of(shape.rawType());
    List<ValueMapping.Accessor> accessors = ValueMapping.accessors(members);
    String where = members.location(accessors.get(0).name());
    if (message) {
      return problem(
          Kind.DIFFERENCE,
          where,
          "@JsonValue has no effect on the message of an operation",
          "remove it, and bind the body to the component in the route");
    }
    if (accessors.size() > 1) {
      return problem(
          Kind.CONFLICT,
          where,
          "@JsonValue is also declared on " + accessors.get(1).name(),
          "remove one of the annotations");
    }
    if (reply && single.value().isEmpty()) {
      return problem(
          Kind.DISCLOSURE,
          where,
          "the type of @JsonValue, " + accessors.get(0).type().getTypeName() + ", is not supported",
          "declare a type that a message can contain, such as String");
    }
    if (reply) {
      return UnsupportedAnnotations.ofValue(
          where, new PropertyMembers(members, accessors.get(0).name(), List.of()).all);
    }
    return single.creator().isEmpty()
        ? problem(
            Kind.REQUEST_DIFFERENCE,
            where,
            "requests must contain an object, because the @JsonValue cannot be converted back",
            "annotate a constructor or static method that takes the value with @JsonCreator")
        : List.of();
  }

  private static List<MappingProblem> problem(Kind kind, String where, String problem, String fix) {
    return List.of(new MappingProblem(kind, where, problem, fix));
  }
}
