package io.actormesh.runtime.contract;

import java.lang.invoke.MethodType;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conversion of a map key whose class has a {@code JsonValue}, or is a record with one scalar
 * component.
 */
final class KeyForms {
  private KeyForms() {}

  static Optional<CarriedForm> of(Class<?> type) {
    return Stream.<AccessibleObject>concat(
            Invoker.methods(type), Stream.of(type.getDeclaredFields()))
        .filter(each -> Annotations.contain(Annotations.of(each), Annotations.JSON_VALUE))
        .findFirst()
        .or(() -> onlyComponent(type))
        .flatMap(accessor -> of(type, accessor));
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
                    key -> restorable(key, Invoker.call(accessor, key), creator),
                    value -> Invoker.call(creator, null, value),
                    null));
  }

  private static Object restorable(Object key, Object value, Executable creator) {
    if (!key.equals(Invoker.call(creator, null, value))) {
      throw new IllegalArgumentException(
          "the @JsonValue of a "
              + key.getClass().getSimpleName()
              + " does not restore an equal map key; register a TypeConversion");
    }
    return value;
  }
}
