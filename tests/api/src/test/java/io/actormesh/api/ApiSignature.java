package io.actormesh.api;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the signatures of types as lines of text: {@code <type> : <kind>}, {@code <type> : is
 * <supertype>}, and {@code <type> # <member>} for each public or protected member. A release stays
 * compatible with existing programs as long as it keeps every line.
 */
final class ApiSignature {

  private static final String PACKAGE_PREFIX = "io.actormesh.";

  private ApiSignature() {}

  /**
   * Returns the signature lines of the given types, limited to the members that {@code included}
   * accepts.
   */
  static Set<String> of(Collection<Class<?>> types, Predicate<Member> included) {
    Set<String> lines = new TreeSet<>();
    types.forEach(type -> lines.addAll(of(type, types, included)));
    return lines;
  }

  private static List<String> of(
      Class<?> type, Collection<Class<?>> types, Predicate<Member> included) {
    List<String> lines = new ArrayList<>();
    lines.add(type.getName() + " : " + kind(type));
    supertypes(type)
        .map(Type::getTypeName)
        .filter(name -> !name.equals("java.lang.Object"))
        .forEach(name -> lines.add(type.getName() + " : is " + name));
    for (Executable constructor : type.getDeclaredConstructors()) {
      if (isAccessible(constructor.getModifiers(), type)
          && !constructor.isSynthetic()
          && included.test(constructor)) {
        lines.add(type.getName() + " # new(" + parameters(constructor) + ")");
      }
    }
    for (Method method : methods(type, types).stream().filter(included).toList()) {
      lines.add(
          type.getName()
              + " # "
              + (Modifier.isStatic(method.getModifiers()) ? "static " : "")
              + (Modifier.isAbstract(method.getModifiers()) && !type.isAnnotation()
                  ? "abstract "
                  : "")
              + method.getGenericReturnType().getTypeName()
              + " "
              + method.getName()
              + "("
              + parameters(method)
              + ")");
    }
    for (Field field : type.getDeclaredFields()) {
      if (isAccessible(field.getModifiers(), type)
          && !field.isSynthetic()
          && included.test(field)) {
        lines.add(
            type.getName() + " # " + field.getGenericType().getTypeName() + " " + field.getName());
      }
    }
    return lines;
  }

  /**
   * Returns the accessible methods that the type declares or inherits from an Actormesh type
   * outside the API.
   */
  private static List<Method> methods(Class<?> type, Collection<Class<?>> types) {
    Stream<Method> inherited =
        Arrays.stream(type.getMethods())
            .filter(method -> method.getDeclaringClass() != type)
            .filter(method -> method.getDeclaringClass().getName().startsWith(PACKAGE_PREFIX))
            .filter(method -> !types.contains(method.getDeclaringClass()));
    return Stream.concat(Arrays.stream(type.getDeclaredMethods()), inherited)
        .filter(method -> isAccessible(method.getModifiers(), type))
        .filter(method -> !method.isSynthetic() && !method.isBridge())
        .toList();
  }

  /**
   * Returns whether a member with the given modifiers is accessible from outside the type's
   * package.
   */
  private static boolean isAccessible(int modifiers, Class<?> type) {
    return Modifier.isPublic(modifiers)
        || (Modifier.isProtected(modifiers) && !Modifier.isFinal(type.getModifiers()));
  }

  private static String kind(Class<?> type) {
    String kind =
        type.isAnnotation()
            ? "annotation"
            : type.isInterface()
                ? "interface"
                : type.isEnum() ? "enum" : type.isRecord() ? "record" : "class";
    boolean closed = type.isSealed() || Modifier.isFinal(type.getModifiers());
    return closed && !type.isEnum() && !type.isRecord() ? "final " + kind : kind;
  }

  private static Stream<Type> supertypes(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    // A program cannot name a package-private superclass, and sees that class's supertypes instead.
    boolean hidden = parent != null && !isAccessible(parent.getModifiers(), parent);
    return Stream.concat(
        hidden ? supertypes(parent) : Stream.ofNullable(type.getGenericSuperclass()),
        Stream.of(type.getGenericInterfaces()));
  }

  private static String parameters(Executable member) {
    return Stream.of(member.getGenericParameterTypes())
        .map(Type::getTypeName)
        .collect(Collectors.joining(", "));
  }
}
