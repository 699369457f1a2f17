package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Replaces an instance of a class that a contract does not know with an instance of a known class,
 * if that loses no data and no behavior. Three kinds of subclass qualify:
 *
 * <ul>
 *   <li>A class that declares {@code writeReplace}, such as a Hibernate proxy.
 *   <li>A generated proxy that overrides a getter for every field.
 *   <li>An anonymous class without fields or methods, as in double-brace initialization.
 * </ul>
 *
 * <p>An empty named subclass does not qualify, because a receiver can test for it with {@code
 * instanceof}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class UnknownSubclasses {

  /** The function that replaces the instances of a class. It returns null if it cannot. */
  private static final ClassValue<Function<Object, @Nullable Object>> REPLACERS =
      new ClassValue<>() {
        @Override
        protected Function<Object, @Nullable Object> computeValue(Class<?> type) {
          return replacerOf(type);
        }
      };

  private UnknownSubclasses() {}

  /** Returns an equivalent instance of a known class, or empty if there is none. */
  public static Optional<Object> replace(Object value, Predicate<Class<?>> known) {
    return Optional.<Object>ofNullable(REPLACERS.get(value.getClass()).apply(value))
        .filter(replacement -> known.test(replacement.getClass()));
  }

  /**
   * Returns the value as a direct instance of the class. Rejects an instance of a subclass that
   * would silently lose its additional fields or behavior.
   */
  static Object requireExact(Object value, Class<?> type) {
    return value.getClass() == type
        ? value
        : replace(value, type::equals)
            .orElseThrow(() -> new IllegalArgumentException(describe(value.getClass(), type)));
  }

  /** Returns the problem and its fix for an instance that {@link #replace} cannot replace. */
  public static String describe(Class<?> actual, Class<?> expected) {
    String problem = actual.getName() + " is an unknown subtype of " + expected.getSimpleName();
    String listing =
        "list it with including(...) on the contract builder, or in storing(...) if it is stored";
    if (isGenerated(actual) && !actual.isHidden()) {
      return problem
          + "; it is a generated proxy, so initialize it before you send it, or send its target";
    }
    return actual.getCanonicalName() == null
        ? problem + "; declare it as a top-level or static nested class, and " + listing
        : problem + "; " + listing;
  }

  private static Function<Object, @Nullable Object> replacerOf(Class<?> type) {
    Class<?> parent = type.getSuperclass();
    if (parent == null || !PlainClasses.isSupported(parent) || parent.isEnum()) {
      return value -> null;
    }
    Method writeReplace = declaredMethod(type, "writeReplace");
    if (writeReplace != null) {
      // An uninitialized Hibernate proxy returns a placeholder. Its getters are not used instead,
      // because they would query the database, and the entity may be an instance of a subclass.
      return value -> Invoker.call(writeReplace, value);
    }
    if (PlainClasses.isConcrete(parent) && isEmptyAnonymousClass(type)) {
      return fieldCopier(parent);
    }
    return PlainClasses.isConcrete(parent) && isProxy(type) ? getterCopier(parent) : value -> null;
  }

  private static boolean isEmptyAnonymousClass(Class<?> type) {
    return type.isAnonymousClass()
        && type.getInterfaces().length == 0
        && Stream.concat(Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredMethods()))
            .allMatch(member -> member.isSynthetic() || Modifier.isStatic(member.getModifiers()));
  }

  /** Returns whether a class has a name such as {@code Order$$SpringCGLIB$$0} but is not nested. */
  private static boolean isGenerated(Class<?> type) {
    return type.getEnclosingClass() == null && type.getSimpleName().matches("[^$]+\\$.+");
  }

  private static boolean isProxy(Class<?> type) {
    return isGenerated(type)
        && ClassField.allOf(type.getSuperclass()).stream()
            .allMatch(
                field -> {
                  Method getter = field.getter();
                  return getter != null
                      && getter.getReturnType() == field.field().getType()
                      && declaredMethod(type, getter.getName()) != null;
                });
  }

  private static @Nullable Method declaredMethod(Class<?> type, String name) {
    return Invoker.method(type, name)
        .filter(method -> method.getDeclaringClass() == type)
        .orElse(null);
  }

  /** Returns a function that copies all fields, including transient ones, to a new instance. */
  private static Function<Object, @Nullable Object> fieldCopier(Class<?> type) {
    Constructor<?> allocator = allocator(type);
    List<Field> fields =
        Stream.<Class<?>>iterate(type, PlainClasses::isApplicationType, Class::getSuperclass)
            .flatMap(each -> Stream.of(each.getDeclaredFields()))
            .filter(field -> !Modifier.isStatic(field.getModifiers()))
            .toList();
    return value -> {
      Object copy = Invoker.call(allocator, null);
      fields.forEach(field -> set(field, copy, Invoker.call(field, value)));
      return copy;
    };
  }

  /**
   * Returns a function that stores the results of a proxy's getters in a new instance. It returns
   * null if a getter of the copy then disagrees, as one that converts its field does.
   */
  private static Function<Object, @Nullable Object> getterCopier(Class<?> type) {
    Constructor<?> allocator = allocator(type);
    List<ClassField> fields = ClassField.allOf(type);
    return value -> {
      Object copy = Invoker.call(allocator, null);
      fields.forEach(field -> set(field.field(), copy, get(field, value)));
      boolean same =
          fields.stream()
              .allMatch(field -> Objects.deepEquals(get(field, value), get(field, copy)));
      return same ? copy : null;
    };
  }

  private static @Nullable Object get(ClassField field, Object target) {
    return Invoker.call(requireNonNull(field.getter()), target);
  }

  private static Constructor<?> allocator(Class<?> type) {
    try {
      return InnerClasses.bypassingConstructor(type, Object.class.getConstructor());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Failed to create an instance of " + type.getName(), e);
    }
  }

  private static void set(Field field, Object target, @Nullable Object value) {
    try {
      field.setAccessible(true);
      field.set(target, value);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException("Failed to set " + field, e);
    }
  }
}
