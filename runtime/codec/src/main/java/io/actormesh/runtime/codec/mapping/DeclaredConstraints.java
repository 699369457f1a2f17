package io.actormesh.runtime.codec.mapping;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.AnnotatedWildcardType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Bean Validation annotations in the source code of a class and its supertypes, regardless of
 * whether a provider enforces them. They are read by name, because the API is an optional
 * dependency.
 */
public final class DeclaredConstraints {

  private final List<DeclaredConstraint> found = new ArrayList<>();

  private DeclaredConstraints() {}

  /**
   * Returns the constraints and the other Bean Validation annotations of a class. It omits the
   * copies that the compiler puts on the accessors and constructor parameters of a record.
   */
  public static List<DeclaredConstraint> of(Class<?> type) {
    ClassMembers members = ClassMembers.of(type);
    DeclaredConstraints all = new DeclaredConstraints();
    for (Class<?> each : members.hierarchy) {
      all.add(each, "", List.of(), each.getDeclaredAnnotations());
      for (Field field : each.getDeclaredFields()) {
        all.addMember(field, field.getName(), field.getAnnotatedType());
      }
    }
    List<Executable> writers = new ArrayList<>(members.creators);
    for (Method method : members.methods) {
      if (method.getParameterCount() == 0) {
        all.addMember(method, method.getName(), method.getAnnotatedReturnType());
      } else if (method.getName().startsWith("set")) {
        writers.add(method);
      }
    }
    writers.addAll(List.of(type.getDeclaredConstructors()));
    writers.stream().distinct().forEach(all::addParameters);
    return List.copyOf(all.found);
  }

  /** Returns the class and its supertypes outside the JDK. */
  public static List<Class<?>> hierarchy(Class<?> type) {
    return ClassMembers.of(type).hierarchy;
  }

  /** Returns the shape of a field or getter that is not a component, if its type has one. */
  public static Optional<Shape> shapeOf(Class<?> owner, AnnotatedElement member) {
    if (member instanceof Field field) {
      return ClassMembers.of(owner).shapeOf(field.getGenericType());
    }
    return member instanceof Method getter
        ? ClassMembers.of(owner).shapeOf(getter.getGenericReturnType())
        : Optional.empty();
  }

  /** Returns a problem for each constrained class in a request, for a node without a provider. */
  public static List<MappingProblem> withoutProvider(Operation<?> operation) {
    return Stream.concat(Stream.of(operation.message()), operation.argumentElement().stream())
        .flatMap(root -> Shapes.parts(root).stream())
        .filter(part -> part instanceof CompositeShape shape && !shape.isWrapper())
        .map(Shape::rawType)
        .distinct()
        .flatMap(
            type ->
                unenforced(
                    type,
                    of(type),
                    "the validation module is not on the class path",
                    "Add the dependency io.actormesh:actormesh-validation")
                    .stream())
        .toList();
  }

  /** Returns the problem that names the constraints among the annotations, if there are any. */
  public static Optional<MappingProblem> unenforced(
      Class<?> type, List<DeclaredConstraint> annotations, String reason, String fix) {
    String names =
        annotations.stream()
            .filter(DeclaredConstraint::isConstraint)
            .map(DeclaredConstraint::toString)
            .distinct()
            .collect(Collectors.joining(", "));
    String name = type.getSimpleName();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new MappingProblem(
                MappingProblem.Kind.REQUEST_DIFFERENCE,
                name,
                "constraints of " + name + " are not enforced (" + names + "): " + reason,
                fix));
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

  private void addParameters(Executable writer) {
    // Reflection misaligns the annotations of a constructor with implicit parameters.
    if (writer.isSynthetic()
        || writer.getGenericParameterTypes().length != writer.getParameterCount()
        || writer.getParameterAnnotations().length != writer.getParameterCount()) {
      return;
    }
    for (Parameter parameter : writer.getParameters()) {
      String name = writer.getName().matches("set\\w+") ? writer.getName() : parameter.getName();
      addMember(parameter, name, parameter.getAnnotatedType());
    }
  }

  private void addMember(AnnotatedElement source, String name, AnnotatedType type) {
    add(source, name, List.of(), source.getAnnotations());
    addType(source, name, List.of(), type);
  }

  private void addType(
      AnnotatedElement source, String name, List<Integer> path, AnnotatedType type) {
    // The compiler also applies the annotations of a member to its type or its array element type.
    boolean mayRepeat = path.stream().allMatch(step -> step == DeclaredConstraint.ARRAY_ELEMENT);
    List<Annotation> repeated = mayRepeat ? List.of(source.getAnnotations()) : List.of();
    add(
        source,
        name,
        path,
        Stream.of(type.getAnnotations())
            .filter(each -> !repeated.contains(each))
            .toArray(Annotation[]::new));
    if (type instanceof AnnotatedParameterizedType generic) {
      AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
      for (int i = 0; i < arguments.length; i++) {
        addType(source, name, append(path, i), arguments[i]);
      }
    } else if (type instanceof AnnotatedArrayType array) {
      List<Integer> element = append(path, DeclaredConstraint.ARRAY_ELEMENT);
      addType(source, name, element, array.getAnnotatedGenericComponentType());
    } else if (type instanceof AnnotatedWildcardType wildcard) {
      Stream.of(wildcard.getAnnotatedUpperBounds())
          .forEach(bound -> addType(source, name, path, bound));
    }
  }

  private static List<Integer> append(List<Integer> path, int step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }

  private void add(
      AnnotatedElement source, String name, List<Integer> path, Annotation[] annotations) {
    for (Annotation annotation : annotations) {
      Class<?> type = annotation.annotationType();
      DeclaredConstraint declared = new DeclaredConstraint(source, name, path, annotation);
      if (isListOfConstraints(type)) {
        add(source, name, path, (Annotation[]) attribute(annotation, "value"));
      } else if ((declared.isConstraint() || type.getName().startsWith("jakarta.validation."))
          && found.stream().noneMatch(earlier -> repeats(declared, earlier))) {
        found.add(declared);
      }
    }
  }

  private static boolean isListOfConstraints(Class<?> type) {
    return !DeclaredConstraint.isConstraint(type)
        && Stream.of(type.getDeclaredMethods())
            .filter(each -> each.getName().equals("value") && each.getReturnType().isArray())
            .anyMatch(
                each -> DeclaredConstraint.isConstraint(each.getReturnType().getComponentType()));
  }

  private static boolean repeats(DeclaredConstraint later, DeclaredConstraint earlier) {
    boolean sameProperty =
        later.source() instanceof Parameter parameter
            ? later.isOn(earlier.name()) || !parameter.isNamePresent()
            : later.source() instanceof Method && later.name().equals(earlier.name());
    return sameProperty
        && earlier.source() instanceof Field
        && later.path().equals(earlier.path())
        && later.annotation().equals(earlier.annotation());
  }
}
