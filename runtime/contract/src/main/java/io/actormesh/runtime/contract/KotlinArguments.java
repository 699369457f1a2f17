package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the arguments for a Kotlin constructor, and performs the checks that Kotlin leaves to the
 * calling code. This class is thread-safe.
 */
final class KotlinArguments {

  /**
   * A constructor parameter.
   *
   * @param zero the placeholder that is passed if the default argument applies
   */
  private record Argument(int field, String name, boolean nonNull, @Nullable Object zero) {}

  /** The {@code init} blocks of the value class that a field has as its type. */
  private record Validation(int field, MethodHandle init) {}

  private final List<Argument> parameters = new ArrayList<>();
  private final List<Validation> validations = new ArrayList<>();
  private final Executable executable;
  private final int count;
  private final int maskCount;

  KotlinArguments(Creator creator, List<ClassField> fields) throws ReflectiveOperationException {
    Optional<Executable> withDefaults = creator.withDefaults();
    this.executable = withDefaults.orElse(creator.executable());
    this.count =
        executable.getParameterCount() - (Creator.takesEnclosingInstance(executable) ? 1 : 0);
    this.maskCount = withDefaults.isPresent() ? creator.maskCount() : 0;
    for (int index : creator.fields()) {
      ClassField field = fields.get(index);
      parameters.add(
          new Argument(
              index,
              field.name(),
              creator.kotlinVariableOf(index, field).filter(KotlinVariable::nonNull).isPresent(),
              Array.get(Array.newInstance(field.field().getType(), 1), 0)));
    }
    for (int i = 0; i < fields.size(); i++) {
      addValidation(i, fields.get(i));
    }
  }

  private void addValidation(int index, ClassField field) throws ReflectiveOperationException {
    Class<?> owner = field.field().getDeclaringClass();
    Optional<Class<?>> valueClass =
        KotlinClass.isValueClass(owner) ? Optional.of(owner) : field.inlinedValueClass();
    if (valueClass.isPresent()) {
      Method init = valueClass.get().getDeclaredMethod("constructor-impl", field.field().getType());
      init.setAccessible(true);
      MethodType type = MethodType.methodType(void.class, Object.class);
      validations.add(new Validation(index, MethodHandles.lookup().unreflect(init).asType(type)));
    }
  }

  /** Returns the constructor or factory method that takes the arguments. */
  Executable executable() {
    return executable;
  }

  /** Returns the number of arguments, without the enclosing instance of an inner class. */
  int count() {
    return count;
  }

  /** Returns the arguments for the given field values. A trailing marker argument is null. */
  @Nullable Object[] from(@Nullable Object[] values) throws Throwable {
    for (Validation validation : validations) {
      Object value = values[validation.field()];
      if (value != null && value != CompositeShape.INITIAL_VALUE) {
        validation.init().invokeExact(value);
      }
    }
    @Nullable Object[] arguments = new @Nullable Object[count];
    int[] masks = new int[maskCount];
    for (int i = 0; i < parameters.size(); i++) {
      Argument parameter = parameters.get(i);
      Object value = values[parameter.field()];
      if (value == CompositeShape.INITIAL_VALUE) {
        masks[i / Integer.SIZE] |= 1 << (i % Integer.SIZE);
        value = parameter.zero();
      } else if (value == null && parameter.nonNull()) {
        throw new IllegalArgumentException(
            parameter.name()
                + " is missing (expected: a non-null value); if older senders or stored data lack"
                + " the property, give it a default value or a nullable type");
      }
      arguments[i] = value;
    }
    for (int i = 0; i < masks.length; i++) {
      arguments[parameters.size() + i] = masks[i];
    }
    return arguments;
  }
}
