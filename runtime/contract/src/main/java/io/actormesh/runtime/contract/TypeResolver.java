package io.actormesh.runtime.contract;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;

/** A resolver that substitutes actual type arguments for type variables. */
final class TypeResolver {
  // The maximum nesting depth of type arguments. Without a limit, resolution would not terminate
  // for a record such as Node<T> with a component of type Node<List<T>>.
  private static final int MAX_DEPTH = 16;

  private final Conversions conversions;
  private final ContractFindings findings;

  TypeResolver(Conversions conversions, ContractFindings findings) {
    this.conversions = conversions;
    this.findings = findings;
  }

  Optional<ResolvedType> resolve(
      Type type, Map<TypeVariable<?>, ResolvedType> variables, String location) {
    Optional<ResolvedType> resolved = substitute(type, variables, location);
    if (resolved.isPresent() && resolved.get().depth() > MAX_DEPTH) {
      findings.add(
          location,
          "type arguments are nested more than " + MAX_DEPTH + " levels deep",
          "use a separate record for the nested value");
      return Optional.empty();
    }
    return resolved;
  }

  static Class<?> rawOf(Type type) {
    if (type instanceof Class<?> raw) {
      return raw;
    }
    return type instanceof ParameterizedType generic
        ? (Class<?>) generic.getRawType()
        : Object.class;
  }

  /**
   * Returns the bound of a wildcard such as {@code ? extends Item} or {@code ? super Item}. Any
   * other type is returned unchanged.
   */
  static Type boundOf(Type type) {
    if (!(type instanceof WildcardType wildcard)) {
      return type;
    }
    Type bound =
        wildcard.getLowerBounds().length > 0
            ? wildcard.getLowerBounds()[0]
            : wildcard.getUpperBounds()[0];
    return bound == Object.class ? type : bound;
  }

  /** Returns the values of the type variables of a type and of its superclasses. */
  Map<TypeVariable<?>, ResolvedType> variablesOf(ResolvedType type, String location) {
    Map<TypeVariable<?>, ResolvedType> variables = new HashMap<>();
    bind(type, variables);
    for (Class<?> current = type.raw();
        PlainClasses.isApplicationType(current.getSuperclass());
        current = current.getSuperclass()) {
      if (current.getGenericSuperclass() instanceof ParameterizedType generic) {
        resolve(generic, variables, location).ifPresent(parent -> bind(parent, variables));
      }
    }
    return variables;
  }

  private static void bind(ResolvedType type, Map<TypeVariable<?>, ResolvedType> variables) {
    TypeVariable<?>[] declared = type.raw().getTypeParameters();
    for (int i = 0; i < type.arguments().size(); i++) {
      variables.put(declared[i], type.arguments().get(i));
    }
  }

  /**
   * Returns the type arguments that a subtype passes to one of its supertypes, in terms of the
   * subtype's own type variables.
   */
  static List<Type> argumentsOf(Class<?> subtype, Class<?> supertype) {
    if (subtype == supertype) {
      return List.<Type>of(subtype.getTypeParameters());
    }
    Type direct =
        Stream.concat(
                Stream.of(subtype.getGenericInterfaces()),
                Stream.ofNullable(subtype.getGenericSuperclass()))
            .filter(each -> supertype.isAssignableFrom(rawOf(each)))
            .findFirst()
            .orElseThrow();
    List<Type> variables = List.<Type>of(rawOf(direct).getTypeParameters());
    return argumentsOf(rawOf(direct), supertype).stream()
        .map(
            argument ->
                direct instanceof ParameterizedType generic && variables.contains(argument)
                    ? generic.getActualTypeArguments()[variables.indexOf(argument)]
                    : argument)
        .toList();
  }

  private Optional<ResolvedType> substitute(
      Type type, Map<TypeVariable<?>, ResolvedType> variables, String location) {
    if (type instanceof Class<?> raw) {
      return resolveClass(raw, location);
    }
    if (type instanceof ParameterizedType generic) {
      return resolveParameterized(generic, variables, location);
    }
    if (type instanceof TypeVariable<?> variable && variables.containsKey(variable)) {
      return Optional.ofNullable(variables.get(variable));
    }
    return reportUnsupported(type, location);
  }

  /**
   * Returns whether contracts support the generic class. Other generic classes are rejected
   * regardless of their type arguments, so their arguments are not resolved.
   */
  private boolean isSupportedGeneric(Class<?> raw) {
    Optional<TypeConversion> conversion = conversions.of(raw);
    if (conversion.isPresent()) {
      return conversion.get().needsTypeArguments;
    }
    return PlainClasses.isSupported(raw)
        || Containers.kindOf(raw).isPresent()
        || raw == ActorRef.class
        || raw == StatusReply.class;
  }

  private Optional<ResolvedType> resolveClass(Class<?> raw, String location) {
    if (raw.getTypeParameters().length == 0 || !isSupportedGeneric(raw)) {
      return Optional.of(new ResolvedType(raw, List.of()));
    }
    findings.add(
        location,
        "raw type " + raw.getSimpleName(),
        "specify the type argument, such as " + raw.getSimpleName() + "<String>");
    return Optional.empty();
  }

  private Optional<ResolvedType> resolveParameterized(
      ParameterizedType generic, Map<TypeVariable<?>, ResolvedType> variables, String location) {
    if (!isSupportedGeneric((Class<?>) generic.getRawType())) {
      return Optional.of(new ResolvedType((Class<?>) generic.getRawType(), List.of()));
    }
    List<ResolvedType> arguments = new ArrayList<>();
    for (Type argument : generic.getActualTypeArguments()) {
      substitute(boundOf(argument), variables, location).ifPresent(arguments::add);
    }
    return arguments.size() == generic.getActualTypeArguments().length
        ? Optional.of(new ResolvedType((Class<?>) generic.getRawType(), List.copyOf(arguments)))
        : Optional.empty();
  }

  private Optional<ResolvedType> reportUnsupported(Type type, String location) {
    if (type instanceof WildcardType) {
      findings.add(
          location,
          "unsupported wildcard type " + type.getTypeName(),
          "use a concrete type instead of the wildcard");
    } else if (type instanceof GenericArrayType) {
      findings.add(location, "unsupported generic array type " + type.getTypeName(), "use List<…>");
    } else {
      findings.add(
          location,
          "type variable " + type.getTypeName() + " cannot be resolved",
          "use a concrete type");
    }
    return Optional.empty();
  }
}
