package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import java.io.Serializable;
import java.lang.reflect.TypeVariable;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/** A reporter for types that contracts do not support. Each finding suggests a replacement. */
final class UnsupportedType {
  private static final Set<Class<?>> GENERAL_SUPERTYPES =
      Set.of(Object.class, Record.class, Serializable.class, Comparable.class);

  private UnsupportedType() {}

  static void report(Class<?> type, String location, ContractFindings findings) {
    findings.add(location, "cannot serialize " + kind(type) + " " + type.getTypeName(), fix(type));
  }

  private static String kind(Class<?> type) {
    if (Throwable.class.isAssignableFrom(type)) {
      return "the throwable";
    }
    return type.isInterface() ? "the interface" : type.isArray() ? "the array" : "the class";
  }

  /** Returns the advice to register a conversion, with the line that fits the type. */
  static String conversionAdvice(Class<?> type) {
    String form = formOf(type);
    String variables =
        Stream.of(type.getTypeParameters()).map(TypeVariable::getName).collect(joining(", "));
    String declaration =
        form.equals(type.getSimpleName() + "Form")
            ? "declare a record " + form + "<" + variables + "> that holds its content, and "
            : "";
    return declaration
        + "add converting(TypeConversion.of("
        + requireNonNullElse(type.getCanonicalName(), type.getName())
        + ".class, "
        + form
        + ".class, to"
        + form
        + ", from"
        + form
        + ")) to the contract builder, or use TypeConversion.jackson or"
        + " TypeConversion.pekkoSerializer";
  }

  /**
   * Returns the simple name of a type that can hold the same content. Being {@code Iterable} does
   * not make a type with two parameters a map: Vavr's {@code Either} is a counterexample.
   */
  private static String formOf(Class<?> type) {
    String name = type.getSimpleName();
    int parameters = type.getTypeParameters().length;
    if (parameters == 2 && (Map.class.isAssignableFrom(type) || name.endsWith("Map"))) {
      return "Map";
    }
    if (parameters == 1 && Iterable.class.isAssignableFrom(type)) {
      return name.startsWith("Option") ? "Optional" : "List";
    }
    return parameters > 1 ? name + "Form" : "String";
  }

  private static String fix(Class<?> type) {
    if (ActorRef.class.isAssignableFrom(type)) {
      return "use the ActorRef interface in messages; a stored type cannot contain an ActorRef,"
          + " because the reference is invalid after a restart, so store the actor's key"
          + " instead";
    }
    if (StreamTypes.isSource(type)) {
      return "a Source is allowed only as a reply, ActorRef<Source<T, NotUsed>>, or as a direct"
          + " component of a message, Source<T, NotUsed>; streams cannot be nested. For uploads, use"
          + " Optional<FormFile> or List<FormFile>";
    }
    if (StreamTypes.isOtherStream(type)) {
      return "use " + StreamTypes.EXPECTED;
    }
    return TypeReplacements.of(type)
        .map(replacement -> replacement + "; or " + conversionAdvice(type))
        .orElseGet(() -> structuralFix(type));
  }

  private static String structuralFix(Class<?> type) {
    if (type.isArray()) {
      return "use List<" + type.getComponentType().getSimpleName() + ">";
    }
    if (GENERAL_SUPERTYPES.contains(type)) {
      return "use a concrete record or a sealed interface of records";
    }
    if (isFunctionType(type)) {
      return "functions cannot be serialized; use an enum or a sealed interface of records to"
          + " select the behavior";
    }
    return conversionAdvice(type);
  }

  private static boolean isFunctionType(Class<?> type) {
    return type.isAnnotationPresent(FunctionalInterface.class)
        || type.getName().startsWith("org.apache.pekko.japi.function.");
  }
}
