package io.actormesh.runtime.host.actor;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/** A cache of the readable reference fields of each class, including the inherited ones. */
final class InstanceFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> owner) {
          List<Field> fields = new ArrayList<>();
          for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
              if (!Modifier.isStatic(field.getModifiers())
                  && !field.getType().isPrimitive()
                  && field.trySetAccessible()) {
                fields.add(field);
              }
            }
          }
          return List.copyOf(fields);
        }
      };

  private InstanceFields() {}

  static List<Field> of(Object owner) {
    return FIELDS.get(owner.getClass());
  }
}
