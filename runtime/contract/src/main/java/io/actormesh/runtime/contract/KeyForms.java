package io.actormesh.runtime.contract;

import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conversion of a class to its {@code JsonValue}. As a map key, a record with one scalar
 * component is converted to that component.
 */
final class KeyForms {
  private KeyForms() {}

  /** Returns the form of a map key. */
  static Optional<CarriedForm> of(Class<?> type) {
    return jsonValue(type)
        .or(() -> onlyComponent(type))
        .flatMap(accessor -> of(type, accessor))
        .map(form -> new CarriedForm(form.type(), key -> restorable(key, form), form.from(), null));
  }

  /** Returns the form of a value that is not a map key, and so needs no {@code equals} method. */
  static Optional<CarriedForm> ofJsonValue(Class<?> type) {
    return jsonValue(type)
        .flatMap(accessor -> of(type, accessor))
        .filter(form -> form.type().raw().getTypeParameters().length == 0)
        .map(
            form ->
                new CarriedForm(
                    form.type(),
                    value -> form.to().apply(UnknownSubclasses.requireExact(value, type)),
                    form.from(),
                    null));
  }

  private static Optional<AccessibleObject> jsonValue(Class<?> type) {
    return Stream.<AccessibleObject>concat(
            Invoker.methods(type), Stream.of(type.getDeclaredFields()))
        .filter(each -> Annotations.contain(Annotations.of(each), Annotations.JSON_VALUE))
        .findFirst();
  }

  private static Optional<Method> onlyComponent(Class<?> type) {
    return Optional.ofNullable(type.getRecordComponents())
        .filter(all -> all.length == 1 && Scalars.isMapKey(all[0].getType()))
        .map(all -> all[0].getAccessor());
  }

  private static Optional<CarriedForm> of(Class<?> type, AccessibleObject accessor) {
    Class<?> form =
        accessor instanceof Method method
            ? method.getReturnType()
            : ((java.lang.reflect.Field) accessor).getType();
    return Stream.<Executable>concat(
            Invoker.methods(type)
                .filter(
                    each -> Annotations.contain(Annotations.of(each), Annotations.JSON_CREATOR)),
            Stream.of(type.getDeclaredConstructors()))
        .filter(each -> List.of(each.getParameterTypes()).equals(List.of(form)))
        .findFirst()
        .map(
            creator ->
                new CarriedForm(
                    MethodType.methodType(form).wrap().returnType(),
                    value -> Invoker.call(accessor, value),
                    value -> Invoker.call(creator, null, value),
                    null));
  }

  private static Object restorable(Object key, CarriedForm form) {
    Object value = form.to().apply(key);
    if (!key.equals(form.from().apply(value))) {
      throw new IllegalArgumentException(
          "the @JsonValue of a "
              + key.getClass().getSimpleName()
              + " does not restore an equal map key; register a TypeConversion");
    }
    return value;
  }
}
