package io.actormesh.runtime.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads Bean Validation annotations by name, because the API is an optional dependency. */
public final class DeclaredConstraints {

  private static final String JAKARTA = "jakarta.validation.";
  private static final String JAVAX = "javax.validation.";

  private DeclaredConstraints() {}

  /** Returns the constraints of the default group on a component. */
  public static List<Annotation> of(CompositeShape shape, int component) {
    return enforced(
        members(shape, component).flatMap(member -> Stream.of(member.getAnnotations())));
  }

  /** Returns the constraints of the default group on the last type argument of a component. */
  public static List<Annotation> ofElements(CompositeShape shape, int component) {
    return enforced(
        members(shape, component)
            .flatMap(member -> arguments(typeOf(member)).reduce((first, last) -> last).stream())
            .flatMap(type -> Stream.of(type.getAnnotations())));
  }

  /**
   * Returns the types that a provider checks in a request, which it reaches through {@code Valid}.
   */
  public static Set<CompositeShape> validated(Operation<?> operation) {
    Set<CompositeShape> found = new HashSet<>();
    roots(operation)
        .filter(root -> root instanceof CompositeShape || root instanceof UnionShape)
        .forEach(root -> cascade(root, found));
    return found;
  }

  /**
   * Returns the constraints of requests that have no effect.
   *
   * @param installed whether the validation module is on the class path
   */
  public static Set<MappingProblem> unenforced(Operation<?> operation, boolean installed) {
    Set<MappingProblem> problems = new LinkedHashSet<>();
    for (Shape part : roots(operation).flatMap(root -> Shapes.parts(root).stream()).toList()) {
      if (part instanceof CompositeShape shape && !shape.isWrapper()) {
        fix(operation, shape, installed)
            .ifPresent(
                fix ->
                    problems.add(
                        new MappingProblem(
                            MappingProblem.Kind.REQUEST_DIFFERENCE,
                            shape.toString(),
                            "constraints of " + shape + " are not enforced",
                            fix)));
      }
    }
    return problems;
  }

  private static Optional<String> fix(
      Operation<?> operation, CompositeShape shape, boolean installed) {
    ClassMembers type = ClassMembers.of(shape.rawType());
    List<Annotation> visible =
        Stream.concat(
                type.hierarchy.stream().flatMap(each -> Stream.of(each.getAnnotations())),
                Stream.<AnnotatedElement>concat(type.fields.stream(), getters(type))
                    .flatMap(DeclaredConstraints::annotations))
            .toList();
    List<Annotation> all =
        Stream.concat(
                visible.stream(),
                IntStream.range(0, shape.components().size())
                    .boxed()
                    .flatMap(i -> shape.declaration(i).annotations().stream()))
            .flatMap(DeclaredConstraints::unrepeated)
            .filter(each -> isConstraint(each, JAKARTA) || isConstraint(each, JAVAX))
            .toList();
    for (int i = 0; installed && i < shape.components().size(); i++) {
      if (isOpaque(shape, i)) {
        return Optional.of(
            "The provider does not know the type of "
                + shape.components().get(i).name()
                + ". Use a JDK type, or register a ConstraintValidator or ValueExtractor for it");
      }
    }
    if (all.isEmpty()) {
      return Optional.empty();
    }
    if (all.stream().anyMatch(each -> isConstraint(each, JAVAX))) {
      return Optional.of("Use jakarta.validation instead of javax.validation");
    }
    if (!installed) {
      return Optional.of("Add the dependency io.actormesh:actormesh-validation");
    }
    if (!validated(operation).contains(shape) || isSkipped(operation, shape)) {
      return Optional.of(
          "Annotate the fields that lead to it from " + operation.message() + " with @Valid");
    }
    return enforced(visible.stream()).containsAll(all)
        ? Optional.empty()
        : Optional.of(
            "Put them on fields or getters (in Kotlin, with @field:), and in the default group");
  }

  /**
   * Returns whether a field without {@code Valid} leads to a type, even if another field has it.
   */
  private static boolean isSkipped(Operation<?> operation, CompositeShape type) {
    return validated(operation).stream()
        .anyMatch(
            owner ->
                IntStream.range(0, owner.components().size())
                    .filter(i -> !has(owner, i, "Valid"))
                    .anyMatch(i -> Shapes.parts(owner.components().get(i).shape()).contains(type)));
  }

  /** Returns whether a standard annotation is on a converted type that it does not support. */
  private static boolean isOpaque(CompositeShape owner, int index) {
    CompositeShape.Component component = owner.components().get(index);
    Type declared =
        component.type() instanceof ParameterizedType generic
            ? generic.getRawType()
            : component.type();
    boolean converted =
        owner.isConverted(index)
            || (component.shape() instanceof CompositeShape shape && shape.isWrapper());
    if (!converted
        || !(declared instanceof Class<?> raw)
        || raw.isArray()
        || raw.getName().startsWith("java.")
        || Collection.class.isAssignableFrom(raw)
        || Map.class.isAssignableFrom(raw)) {
      return false;
    }
    return has(owner, index, "constraints.(?!NotNull|Null).*")
        || (has(owner, index, "Valid")
            && raw.getTypeParameters().length > 0
            && !Iterable.class.isAssignableFrom(raw));
  }

  private static boolean has(CompositeShape owner, int component, String namePattern) {
    return members(owner, component)
        .flatMap(DeclaredConstraints::annotations)
        .anyMatch(each -> each.annotationType().getName().matches(JAKARTA + namePattern));
  }

  private static Stream<Shape> roots(Operation<?> operation) {
    return Stream.concat(Stream.of(operation.message()), operation.argumentElement().stream());
  }

  private static void cascade(Shape shape, Set<CompositeShape> found) {
    for (CompositeShape each : objects(shape)) {
      if (found.add(each)) {
        for (int i = 0; i < each.components().size(); i++) {
          if (has(each, i, "Valid")) {
            cascade(each.components().get(i).shape(), found);
          }
        }
      }
    }
  }

  /** Returns the records and classes that a value, or each of its elements, can be. */
  public static List<CompositeShape> objects(Shape shape) {
    if (shape instanceof Shape.Maybe maybe) {
      return objects(maybe.value());
    }
    if (shape instanceof Shape.Items items) {
      return objects(items.element());
    }
    if (shape instanceof Shape.Entries entries) {
      return objects(entries.value());
    }
    if (shape instanceof UnionShape union) {
      return union.members().stream().map(UnionShape.Member::shape).toList();
    }
    return shape instanceof CompositeShape composite ? List.of(composite) : List.of();
  }

  private static Stream<AnnotatedElement> members(CompositeShape shape, int component) {
    ClassMembers type = ClassMembers.of(shape.rawType());
    String name = shape.components().get(component).name();
    return Stream.concat(
        type.fields.stream().filter(field -> field.getName().equals(name)),
        getters(type)
            .filter(getter -> getter.getName().matches("(get|is|has)(?i)" + Pattern.quote(name))));
  }

  private static Stream<Method> getters(ClassMembers type) {
    return type.methods.stream()
        .filter(each -> each.getParameterCount() == 0 && each.getName().matches("(get|is|has).+"));
  }

  private static Stream<Annotation> annotations(AnnotatedElement element) {
    return Stream.concat(
        Stream.of(element.getAnnotations()),
        arguments(typeOf(element)).flatMap(DeclaredConstraints::annotations));
  }

  private static AnnotatedType typeOf(AnnotatedElement element) {
    if (element instanceof Field field) {
      return field.getAnnotatedType();
    }
    return element instanceof Method getter
        ? getter.getAnnotatedReturnType()
        : (AnnotatedType) element;
  }

  private static Stream<AnnotatedType> arguments(AnnotatedType type) {
    return type instanceof AnnotatedParameterizedType generic
        ? Stream.of(generic.getAnnotatedActualTypeArguments())
        : Stream.empty();
  }

  private static List<Annotation> enforced(Stream<Annotation> annotations) {
    return annotations
        .flatMap(DeclaredConstraints::unrepeated)
        .filter(each -> isConstraint(each, JAKARTA) && isInDefaultGroup(each))
        .toList();
  }

  private static boolean isInDefaultGroup(Annotation constraint) {
    Class<?>[] groups = (Class<?>[]) attribute(constraint, "groups");
    return groups.length == 0
        || Stream.of(groups).anyMatch(each -> each.getName().equals(JAKARTA + "groups.Default"));
  }

  private static Stream<Annotation> unrepeated(Annotation annotation) {
    return annotation.annotationType().getName().matches(".*\\.constraints\\..*\\$List")
        ? Stream.of((Annotation[]) attribute(annotation, "value"))
        : Stream.of(annotation);
  }

  private static boolean isConstraint(Annotation annotation, String api) {
    return Stream.of(annotation.annotationType().getAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals(api + "Constraint"));
  }

  /** Returns an attribute that the type of the annotation must declare. */
  public static Object attribute(Annotation annotation, String name) {
    try {
      return requireNonNull(
          Invocations.reader(annotation.annotationType().getMethod(name)).apply(annotation));
    } catch (NoSuchMethodException e) {
      throw new IllegalArgumentException(annotation + " lacks the attribute " + name, e);
    }
  }
}
