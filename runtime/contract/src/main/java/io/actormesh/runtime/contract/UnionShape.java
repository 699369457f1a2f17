package io.actormesh.runtime.contract;

import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The shape of an interface or class whose values can have one of several known classes. A union
 * shape may be recursive, so instances are compared by identity.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class UnionShape implements Shape {
  private final Class<?> rawType;
  private final List<Class<?>> typeArguments;
  private List<Member> members = List.of();
  private Optional<Member> simplest = Optional.empty();

  /**
   * A record, class or enum that belongs to the union.
   *
   * @param name the wire name, which is the type's simple name in kebab case, such as {@code
   *     credit-card}
   * @param id a stable number derived from the name and unique within the interface
   * @param shape the shape of the record
   * @hidden
   */
  public record Member(String name, int id, CompositeShape shape) {}

  UnionShape(ResolvedType type) {
    this.rawType = type.raw();
    this.typeArguments = type.flatArguments();
  }

  /** Sets the members. Called once, before the shape is published. */
  void complete(List<Member> unionMembers) {
    members = List.copyOf(unionMembers);
  }

  /**
   * Sets the value of {@link #simplest()}, the member with the fewest levels of nested records.
   * Called after all record types of the contract have been read, because the nesting depth depends
   * on them.
   */
  void completeSimplest(Optional<Member> member) {
    simplest = member;
  }

  @Override
  public Class<?> rawType() {
    return rawType;
  }

  /** Returns the classes of the type arguments, including nested arguments, in source order. */
  public List<Class<?>> typeArguments() {
    return typeArguments;
  }

  /**
   * Returns all members, including indirect subtypes. The members of a sealed type are in
   * declaration order, and others are in alphabetical order.
   */
  public List<Member> members() {
    return members;
  }

  /**
   * Returns the member with the smallest nesting depth. Generators of example values choose this
   * member to end the recursion in a recursive type.
   */
  public Optional<Member> simplest() {
    return simplest;
  }

  @Override
  public String toString() {
    return rawType.getSimpleName();
  }
}
