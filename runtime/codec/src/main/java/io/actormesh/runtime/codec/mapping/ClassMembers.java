package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The instance members of a class and its supertypes. Instances are cached and thread-safe. */
final class ClassMembers {
  private static final ClassValue<ClassMembers> CACHE =
      new ClassValue<>() {
        @Override
        protected ClassMembers computeValue(Class<?> type) {
          return new ClassMembers(type);
        }
      };

  final Class<?> type;

  /** The class and its supertypes outside the JDK, in Jackson's order of precedence. */
  final List<Class<?>> hierarchy;

  final JacksonAnnotations annotations;
  final List<Field> fields;

  /** The methods, in which an overriding method precedes the method that it overrides. */
  final List<Method> methods;

  /** The constructors and factory methods that are annotated with {@code JsonCreator}. */
  final List<Executable> creators;

  // Returning the same shape for a type lets callers detect recursion through getters.
  private final Map<Type, Optional<Shape>> shapes = new ConcurrentHashMap<>();

  private ClassMembers(Class<?> type) {
    Set<Class<?>> types = new LinkedHashSet<>();
    addHierarchy(type, types);
    this.type = type;
    this.hierarchy = List.copyOf(types);
    this.annotations = JacksonAnnotations.on(hierarchy);
    this.fields =
        types.stream()
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
            .toList();
    this.methods =
        types.stream()
            .flatMap(
                each ->
                    Stream.of(each.getDeclaredMethods())
                        .sorted(Comparator.comparing(Method::getName)))
            .filter(method -> !Modifier.isStatic(method.getModifiers()) && !method.isSynthetic())
            .toList();
    this.creators =
        Stream.<Executable>concat(
                Stream.of(type.getDeclaredConstructors()),
                Stream.of(type.getDeclaredMethods())
                    .filter(method -> Modifier.isStatic(method.getModifiers())))
            .filter(each -> !creatorMode(each).equals("DISABLED"))
            .sorted(Comparator.comparing(Executable::toString))
            .toList();
  }

  static ClassMembers of(Class<?> type) {
    return CACHE.get(type);
  }

  private static void addHierarchy(@Nullable Class<?> type, Set<Class<?>> types) {
    if (type != null && !type.getName().startsWith("java.") && types.add(type)) {
      Stream.of(type.getInterfaces()).forEach(each -> addHierarchy(each, types));
      addHierarchy(type.getSuperclass(), types);
    }
  }

  /** Returns the mode of a {@code JsonCreator}, or {@code DISABLED} if there is no annotation. */
  static String creatorMode(Executable executable) {
    return JacksonAnnotations.on(List.of(executable))
        .find("JsonCreator")
        .map(creator -> creator.text("mode"))
        .orElse("DISABLED");
  }

  /** Returns the annotations of a method without parameters and of the methods it overrides. */
  JacksonAnnotations annotationsOf(Method getter) {
    return JacksonAnnotations.on(
        methods.stream()
            .filter(each -> each.getName().equals(getter.getName()))
            .filter(each -> each.getParameterCount() == 0)
            .toList());
  }

  /** Returns the shape of a type that a member declares, or empty if it has no JSON form. */
  Optional<Shape> shapeOf(Type declared) {
    return shapes.computeIfAbsent(declared, Shapes::of);
  }

  /** Returns the shape of a type, preferring that of a component with the same type. */
  Optional<Shape> shapeOf(Type declared, CompositeShape owner) {
    return owner.components().stream()
        .filter(component -> component.type().equals(declared))
        .filter(component -> !owner.isConverted(owner.components().indexOf(component)))
        .map(Component::shape)
        .findFirst()
        .or(() -> shapeOf(declared));
  }

  boolean isKotlin() {
    return Stream.of(type.getAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals("kotlin.Metadata"));
  }

  /** Returns the location of a member for use in messages, such as {@code Profile.name}. */
  String location(String member) {
    return type.getSimpleName() + "." + member;
  }
}
