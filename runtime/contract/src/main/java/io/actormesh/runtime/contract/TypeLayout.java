package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Optional;

/**
 * The properties of a record, class or enum, and the means to read them and to create an instance.
 */
interface TypeLayout {

  static TypeLayout of(Class<?> type, UncarriedFields uncarried) {
    // A Kotlin @JvmRecord can have nullable types and default arguments, like any data class.
    if (type.isRecord() && !PlainClasses.isKotlin(type)) {
      return new RecordLayout(type, uncarried);
    }
    return type.isEnum() ? new EnumLayout(type) : new ClassLayout(type, uncarried);
  }

  /** Returns the properties in declaration order. */
  List<Property> properties();

  /** Reports the reasons why instances cannot be created, and returns true if there are none. */
  default boolean check(String location, ContractFindings findings) {
    return true;
  }

  /** Returns a handle that takes one argument for each property and returns an instance. */
  MethodHandle creator() throws ReflectiveOperationException;

  /** Returns the handle for {@link CompositeShape#restore}, or empty if the creator serves. */
  default Optional<MethodHandle> restorer(MethodHandle creator)
      throws ReflectiveOperationException {
    return Optional.empty();
  }

  /**
   * Returns one handle for each property. Each takes an {@code Object}, and returns the type of the
   * corresponding parameter of {@link #creator()}.
   */
  List<MethodHandle> getters() throws ReflectiveOperationException;
}
