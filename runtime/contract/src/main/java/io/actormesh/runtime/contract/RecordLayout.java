package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The layout of a record, whose properties are its components. */
final class RecordLayout implements TypeLayout {

  private final Class<?> type;
  private final RecordComponent[] components;

  /** Whether each component is omitted, in which case the constructor receives null. */
  private final boolean[] omitted;

  RecordLayout(Class<?> type, UncarriedFields uncarried) {
    this.type = type;
    this.components = type.getRecordComponents();
    this.omitted = new boolean[components.length];
    for (int i = 0; i < omitted.length; i++) {
      omitted[i] =
          uncarried.isOmitted(
              components[i].getGenericType(), Annotations.of(components[i].getAccessor()));
    }
  }

  @Override
  public List<Property> properties() {
    try {
      Parameter[] parameters = canonicalConstructor().getParameters();
      List<Property> properties = new ArrayList<>();
      for (int i = 0; i < components.length; i++) {
        if (omitted[i]) {
          continue;
        }
        RecordComponent component = components[i];
        // The compiler copies an annotation only to the elements that its @Target allows.
        List<Annotation> annotations =
            Annotations.of(
                component,
                component.getAnnotatedType(),
                type.getDeclaredField(component.getName()),
                component.getAccessor(),
                parameters[i]);
        properties.add(
            new Property(
                component.getName(),
                component.getGenericType(),
                new Declaration(annotations, true, true, false),
                false));
      }
      return properties;
    } catch (NoSuchMethodException | NoSuchFieldException e) {
      throw new IllegalStateException("Malformed record class " + type.getName(), e);
    }
  }

  @Override
  public MethodHandle creator() throws ReflectiveOperationException {
    Constructor<?> constructor = canonicalConstructor();
    constructor.setAccessible(true);
    MethodHandle creator = MethodHandles.lookup().unreflectConstructor(constructor);
    for (int i = components.length - 1; i >= 0; i--) {
      if (omitted[i]) {
        creator =
            MethodHandles.collectArguments(creator, i, MethodHandles.zero(components[i].getType()));
      }
    }
    return creator;
  }

  @Override
  public List<MethodHandle> getters() throws ReflectiveOperationException {
    List<MethodHandle> accessors = new ArrayList<>();
    for (int i = 0; i < components.length; i++) {
      if (omitted[i]) {
        continue;
      }
      RecordComponent component = components[i];
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      accessors.add(
          MethodHandles.lookup()
              .unreflect(accessor)
              .asType(MethodType.methodType(component.getType(), Object.class)));
    }
    return accessors;
  }

  private Constructor<?> canonicalConstructor() throws NoSuchMethodException {
    return type.getDeclaredConstructor(
        Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
  }
}
