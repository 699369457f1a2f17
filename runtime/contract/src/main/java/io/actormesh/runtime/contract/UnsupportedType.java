package io.actormesh.runtime.contract;

import java.io.Serializable;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;

/** A reporter for types that contracts do not support. Each finding suggests a replacement. */
final class UnsupportedType {
  private static final Set<Class<?>> GENERAL_SUPERTYPES =
      Set.of(Object.class, Record.class, Serializable.class, Comparable.class);

  private UnsupportedType() {}

  static void report(Class<?> type, String location, ContractFindings findings) {
    findings.add(location, "cannot serialize " + kind(type) + " " + name(type), fix(type));
  }

  private static String kind(Class<?> type) {
    if (Throwable.class.isAssignableFrom(type)) {
      return "the throwable";
    }
    return type.isInterface() ? "the interface" : type.isArray() ? "the array" : "the class";
  }

  private static String name(Class<?> type) {
    return type.getSimpleName();
  }

  private static String fix(Class<?> type) {
    if (ActorRef.class.isAssignableFrom(type)) {
      return "use the ActorRef interface in messages; a stored type cannot contain an ActorRef,"
          + " because the reference is invalid after a restart, so store the actor's key"
          + " instead";
    }
    if (StreamTypes.isSource(type)) {
      return "a Source is allowed only as a reply, ActorRef<Source<T, NotUsed>>, or as a direct"
          + " component of a message, Source<T, NotUsed>; streams cannot be nested";
    }
    if (StreamTypes.isOtherStream(type)) {
      return "use " + StreamTypes.EXPECTED;
    }
    return TypeReplacements.of(type).orElseGet(() -> structuralFix(type));
  }

  private static String structuralFix(Class<?> type) {
    if (type.isArray()) {
      return "use List<" + type.getComponentType().getSimpleName() + ">";
    }
    if (Set.class.isAssignableFrom(type)) {
      return "use Set<…>";
    }
    if (Iterable.class.isAssignableFrom(type) || Iterator.class.isAssignableFrom(type)) {
      return "use List<…> or Set<…>";
    }
    if (Map.class.isAssignableFrom(type)) {
      return "use Map<…>";
    }
    if (GENERAL_SUPERTYPES.contains(type)) {
      return "use a concrete record or a sealed interface of records";
    }
    if (isFunctionType(type)) {
      return "functions cannot be serialized; use an enum or a sealed interface of records to"
          + " select the behavior";
    }
    return "copy the data that you need into a record";
  }

  private static boolean isFunctionType(Class<?> type) {
    return type.isAnnotationPresent(FunctionalInterface.class)
        || type.getName().startsWith("org.apache.pekko.japi.function.");
  }
}
