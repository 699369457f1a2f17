package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.UnionShape.Member;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A reader that collects the concrete subtypes of an interface or class into a {@link UnionShape}.
 */
final class UnionReader {
  private final ShapeReader shapes;
  private final ContractFindings findings;

  UnionReader(ShapeReader shapes, ContractFindings findings) {
    this.shapes = shapes;
    this.findings = findings;
  }

  void complete(UnionShape shape, ResolvedType type, List<Class<?>> subtypes, String location) {
    if (subtypes.isEmpty()) {
      findings.add(
          location,
          "no implementation of " + type.raw().getSimpleName() + " was found",
          "make it sealed, nest its implementations in the same top-level class, or list them with"
              + " including(...) on the contract builder (for stored types, in storing(...))");
    }
    List<Member> members = new ArrayList<>();
    for (Class<?> subtype : subtypes) {
      String name = WireNames.kebab(subtype.getSimpleName());
      String memberLocation = location + "." + subtype.getSimpleName();
      bind(subtype, type, memberLocation)
          .flatMap(member -> shapes.readComposite(member, memberLocation))
          .ifPresent(member -> members.add(new Member(name, WireNames.tag(name), member)));
    }
    checkNames(members, location);
    shape.complete(members);
    FormerNameRules.checkSubtypes(shape, findings);
  }

  /**
   * Resolves the member's type variables from the type arguments of the union. If a variable cannot
   * be resolved, records a finding and returns empty.
   */
  private Optional<ResolvedType> bind(Class<?> member, ResolvedType parent, String location) {
    if (member.getTypeParameters().length == 0) {
      return Optional.of(new ResolvedType(member, List.of()));
    }
    Map<TypeVariable<?>, ResolvedType> bindings = typeVariableBindings(member, parent);
    List<ResolvedType> arguments = new ArrayList<>();
    for (TypeVariable<?> variable : member.getTypeParameters()) {
      @Nullable ResolvedType argument = bindings.get(variable);
      if (argument == null) {
        findings.add(
            location,
            "type variable "
                + variable.getName()
                + " is not a type argument of "
                + parent.raw().getSimpleName(),
            "pass it as a type argument to "
                + parent.raw().getSimpleName()
                + ", or use a concrete type");
        return Optional.empty();
      }
      arguments.add(argument);
    }
    return Optional.of(new ResolvedType(member, List.copyOf(arguments)));
  }

  private static Map<TypeVariable<?>, ResolvedType> typeVariableBindings(
      Class<?> member, ResolvedType parent) {
    Map<TypeVariable<?>, ResolvedType> bindings = new HashMap<>();
    List<Type> arguments = TypeResolver.argumentsOf(member, parent.raw());
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i) instanceof TypeVariable<?> variable) {
        bindings.put(variable, parent.arguments().get(i));
      }
    }
    return bindings;
  }

  private void checkNames(List<Member> members, String location) {
    Map<Integer, Member> byId = new HashMap<>();
    for (Member member : members) {
      @Nullable Member other = byId.put(member.id(), member);
      if (other != null) {
        findings.add(
            location,
            other.shape().rawType().getName()
                + " and "
                + member.shape().rawType().getName()
                + " have the same wire name: "
                + member.name(),
            "rename one of them");
      }
    }
  }
}
