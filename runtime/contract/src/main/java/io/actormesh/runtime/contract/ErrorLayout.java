package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a declared exception: its message and the fields of the application's classes. Its
 * constructors do not run, because they usually derive the message from their arguments.
 */
final class ErrorLayout implements TypeLayout {

  private final Class<?> type;
  private final List<ClassField> fields;

  ErrorLayout(Class<?> type) {
    this.type = type;
    this.fields = ClassField.allOf(type);
  }

  @Override
  public List<Property> properties() {
    var declaration = new Declaration(List.of(), true, true, false);
    List<Property> properties = new ArrayList<>();
    fields.forEach(
        each ->
            properties.add(
                new Property(each.name(), each.field().getGenericType(), declaration, true)));
    properties.add(new Property("(message)", String.class, declaration, true));
    return properties;
  }

  @Override
  public MethodHandle creator() throws ReflectiveOperationException {
    Constructor<?> constructor =
        InnerClasses.bypassingConstructor(type, Throwable.class.getConstructor(String.class));
    fields.forEach(each -> each.field().setAccessible(true));
    return MethodHandles.lookup()
        .bind(
            this, "create", MethodType.methodType(Object.class, Constructor.class, Object[].class))
        .bindTo(constructor)
        .asCollector(Object[].class, fields.size() + 1);
  }

  Object create(Constructor<?> constructor, @Nullable Object[] values)
      throws ReflectiveOperationException {
    Throwable error = (Throwable) constructor.newInstance(plain(values[fields.size()]));
    error.setStackTrace(new StackTraceElement[0]);
    for (int i = 0; i < fields.size(); i++) {
      fields.get(i).field().set(error, plain(values[i]));
    }
    return error;
  }

  private static @Nullable Object plain(@Nullable Object value) {
    return value instanceof CompositeShape.Missing missing ? missing.value() : value;
  }

  @Override
  public List<MethodHandle> getters() throws ReflectiveOperationException {
    List<MethodHandle> getters = new ArrayList<>();
    for (ClassField each : fields) {
      getters.add(MethodHandles.lookup().unreflectGetter(each.field()));
    }
    getters.add(MethodHandles.lookup().unreflect(Throwable.class.getMethod("getMessage")));
    return getters;
  }
}
