package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The layout of an enum that is a message or a member of a union. Its only property is the
 * constant.
 *
 * <p>The constant is also encoded for an enum with a single constant. Otherwise, after a second
 * constant is added, a node without it would read it as the first.
 */
final class EnumLayout implements TypeLayout {

  private final Class<?> type;
  private final Object[] constants;

  EnumLayout(Class<?> type) {
    this.type = type;
    this.constants = type.getEnumConstants();
  }

  @Override
  public List<Property> properties() {
    boolean single = constants.length == 1;
    return List.of(
        new Property("value", type, new Declaration(List.of(), !single, !single, false), single));
  }

  @Override
  public boolean check(String location, ContractFindings findings) {
    if (constants.length == 0) {
      findings.add(location, "the enum has no constants", "add a constant, such as INSTANCE");
    }
    return constants.length > 0;
  }

  @Override
  public MethodHandle creator() throws ReflectiveOperationException {
    return MethodHandles.lookup().bind(this, "create", MethodType.genericMethodType(1));
  }

  Object create(@Nullable Object constant) {
    if (constant == null && constants.length > 1) {
      throw new IllegalArgumentException("the constant is missing");
    }
    return constant == null ? constants[0] : constant;
  }

  @Override
  public List<MethodHandle> getters() {
    return List.of(MethodHandles.identity(Object.class));
  }
}
