package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.SecretFields;
import io.actormesh.runtime.contract.CompositeShape;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Copies a record through one method handle, which the JIT compiler turns into code without virtual
 * calls and boxes. As with {@link UnrolledFields}, only frequently used records have one.
 *
 * @param handle the type is {@code (Object) Object}
 */
record UnrolledCopier(MethodHandle handle) {

  /** The copier of one component, which the JIT compiler treats as a constant. */
  record Component(
      CompositeShape shape, int index, MethodHandle getter, UnaryOperator<Object> copier) {
    @Nullable Object copy(Object record) throws Throwable {
      try {
        Object value = (Object) getter.invokeExact(record);
        return value == null ? null : copier.apply(value);
      } catch (Exception thrown) {
        throw SecretFields.inComponent(FieldProblem.whileWriting(thrown), shape, index);
      }
    }
  }

  static UnrolledCopier of(CompositeShape shape, List<UnaryOperator<Object>> copiers) {
    int size = copiers.size();
    MethodType unary = MethodType.genericMethodType(1);
    MethodHandle[] components = new MethodHandle[size];
    try {
      for (int i = 0; i < size; i++) {
        Component component = new Component(shape, i, shape.getter(i), copiers.get(i));
        components[i] = MethodHandles.lookup().bind(component, "copy", unary);
      }
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.getMessage(), e);
    }
    MethodHandle create = shape.restorer().asCollector(Object[].class, size);
    return new UnrolledCopier(
        MethodHandles.permuteArguments(
            MethodHandles.filterArguments(create, 0, components), unary, new int[size]));
  }

  Object copy(Object record) {
    try {
      return (Object) handle.invokeExact(record);
    } catch (Throwable thrown) {
      throw UnrolledFields.unchecked(thrown);
    }
  }
}
