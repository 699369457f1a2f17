package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Creates instances of inner classes, whose enclosing instance is never transferred. */
final class InnerClasses {

  private InnerClasses() {}

  /**
   * Removes the first parameter from the constructor of an inner class. Depending on the release,
   * the compiler makes the constructor reject null, so it receives an uninitialized instance. The
   * reference is then cleared, so that any later use fails instead of reading zeros.
   */
  static MethodHandle withoutEnclosingInstance(MethodHandle constructor)
      throws ReflectiveOperationException {
    Class<?> inner = constructor.type().returnType();
    Class<?> enclosing = constructor.type().parameterType(0);
    List<Field> references = enclosingReferences(inner);
    // An abstract class cannot be instantiated. Before release 25, a class that keeps the reference
    // accepts null.
    if (Modifier.isAbstract(enclosing.getModifiers()) && !references.isEmpty()) {
      return MethodHandles.insertArguments(constructor, 0, new Object[] {null});
    }
    MethodHandle result = MethodHandles.insertArguments(constructor, 0, uninitialized(enclosing));
    for (Field reference : references) {
      reference.setAccessible(true);
      MethodHandle clear =
          MethodHandles.insertArguments(
                  MethodHandles.lookup().unreflectSetter(reference), 1, new Object[] {null})
              .asType(MethodType.methodType(void.class, inner));
      result =
          MethodHandles.filterReturnValue(
              result, MethodHandles.foldArguments(MethodHandles.identity(inner), clear));
    }
    return result;
  }

  private static List<Field> enclosingReferences(Class<?> inner) {
    List<Field> references = new ArrayList<>();
    for (Class<?> current = inner;
        PlainClasses.isApplicationType(current);
        current = current.getSuperclass()) {
      Stream.of(current.getDeclaredFields())
          .filter(field -> field.getName().startsWith("this$"))
          .forEach(references::add);
    }
    return references;
  }

  private static Object uninitialized(Class<?> type) throws ReflectiveOperationException {
    return bypassingConstructor(type, Object.class.getConstructor()).newInstance();
  }

  /** Returns a constructor of a class that runs only the given constructor of a superclass. */
  static Constructor<?> bypassingConstructor(Class<?> type, Constructor<?> inherited)
      throws ReflectiveOperationException {
    Class<?> factoryType = Class.forName("sun.reflect.ReflectionFactory");
    Object factory = factoryType.getMethod("getReflectionFactory").invoke(null);
    Object constructor =
        factoryType
            .getMethod("newConstructorForSerialization", Class.class, Constructor.class)
            .invoke(factory, type, inherited);
    return (Constructor<?>) constructor;
  }
}
