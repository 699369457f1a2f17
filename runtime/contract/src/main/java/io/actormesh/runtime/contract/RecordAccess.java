package io.actormesh.runtime.contract;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Method handles for creating the values of a {@link CompositeShape} and reading their components.
 */
final class RecordAccess {
  private static final MethodHandle RETURN_NULL =
      MethodHandles.dropArguments(MethodHandles.constant(Object.class, null), 0, Object.class);

  private final MethodHandle constructor; // (Object replyTo, Object argument, Object[]) -> Object
  private final MethodHandle restorer; // The same type as the constructor.
  private final MethodHandle replyToReplacer; // (Object message, Object replyTo) -> Object
  private final MethodHandle argumentReplacer; // (Object message, Object argument) -> Object
  private final MethodHandle argument; // (Object message) -> Object
  private final MethodHandle replyTo; // (Object message) -> Object
  private final MethodHandle[] getters; // (Object record) -> Object
  private final boolean hasReply;

  /**
   * Whether the constructor has rejected a null reply reference, as every Kotlin constructor does.
   */
  private volatile boolean needsReplyTo;

  private RecordAccess(
      MethodHandle constructor,
      MethodHandle restorer,
      List<MethodHandle> accessors,
      RecordCopyHandles copies,
      SuppliedComponents supplied) {
    this.constructor = constructor;
    this.restorer = restorer;
    this.replyToReplacer = copies.replacing(supplied.reply());
    this.argumentReplacer = copies.replacing(supplied.argument());
    this.argument = getterOrNull(accessors, supplied.argument());
    this.replyTo = getterOrNull(accessors, supplied.reply());
    this.hasReply = supplied.reply() != SuppliedComponents.NONE;
    this.getters =
        IntStream.range(0, accessors.size())
            .filter(i -> !supplied.contains(i))
            .mapToObj(i -> accessors.get(i).asType(MethodType.genericMethodType(1)))
            .toArray(MethodHandle[]::new);
  }

  private static MethodHandle getterOrNull(List<MethodHandle> accessors, int index) {
    return index == SuppliedComponents.NONE
        ? RETURN_NULL
        : accessors.get(index).asType(MethodType.genericMethodType(1));
  }

  /**
   * Creates the method handles for a layout.
   *
   * @throws ReflectiveOperationException if the constructor or an accessor cannot be looked up
   * @throws java.lang.reflect.InaccessibleObjectException if the record's module does not open its
   *     package
   */
  static RecordAccess of(TypeLayout layout, SuppliedComponents supplied)
      throws ReflectiveOperationException {
    MethodHandle canonical = layout.creator();
    List<MethodHandle> all = layout.getters();
    Optional<MethodHandle> exact = layout.restorer(canonical);
    MethodHandle constructor = spread(canonical, supplied);
    return new RecordAccess(
        constructor,
        exact.map(handle -> spread(handle, supplied)).orElse(constructor),
        all,
        new RecordCopyHandles(exact.orElse(canonical), all),
        supplied);
  }

  /** Returns the access to a value that is its own only component. */
  static RecordAccess identity() {
    MethodHandle same = MethodHandles.identity(Object.class);
    MethodHandle creator = spread(same, SuppliedComponents.EMPTY);
    List<MethodHandle> getters = List.of(same);
    return new RecordAccess(
        creator, creator, getters, new RecordCopyHandles(same, getters), SuppliedComponents.EMPTY);
  }

  /**
   * Creates an instance. A null reply reference is replaced by a placeholder if the constructor
   * does not accept null.
   */
  Object create(@Nullable Object[] values, @Nullable Object replyTo, @Nullable Object streamed) {
    return instantiate(constructor, values, replyTo, streamed);
  }

  Object restore(@Nullable Object[] values, @Nullable Object replyTo, @Nullable Object streamed) {
    return instantiate(restorer, values, replyTo, streamed);
  }

  private Object instantiate(
      MethodHandle handle,
      @Nullable Object[] values,
      @Nullable Object replyTo,
      @Nullable Object streamed) {
    if (replyTo != null || !hasReply) {
      return construct(handle, values, replyTo, streamed);
    }
    if (needsReplyTo) {
      return construct(handle, values, PlaceholderRef.INSTANCE, streamed);
    }
    try {
      return construct(handle, values, null, streamed);
    } catch (RuntimeException | AssertionError rejected) {
      Object created = construct(handle, values, PlaceholderRef.INSTANCE, streamed);
      needsReplyTo = true;
      return created;
    }
  }

  @Nullable Object replyTo(Object message) {
    try {
      return (Object) replyTo.invokeExact(message);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  private static Object construct(
      MethodHandle handle,
      @Nullable Object[] values,
      @Nullable Object replyTo,
      @Nullable Object streamed) {
    try {
      return (Object) handle.invokeExact(replyTo, streamed, values);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  @Nullable Object value(Object record, int field) {
    try {
      return (Object) getters[field].invokeExact(record);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  MethodHandle getter(int field) {
    return getters[field];
  }

  /** Returns a handle that restores a value from an array, or null if it has a reply reference. */
  @Nullable MethodHandle plainRestorer() {
    return hasReply ? null : MethodHandles.insertArguments(restorer, 0, null, null);
  }

  Object withReplyTo(Object message, Object replyTo) {
    try {
      return (Object) replyToReplacer.invokeExact(message, replyTo);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  Object withArgument(Object message, Object streamed) {
    try {
      return (Object) argumentReplacer.invokeExact(message, streamed);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  @Nullable Object argument(Object message) {
    try {
      return (Object) argument.invokeExact(message);
    } catch (Throwable thrown) {
      throw unchecked(thrown);
    }
  }

  private static MethodHandle spread(MethodHandle canonical, SuppliedComponents supplied) {
    int arity = canonical.type().parameterCount();
    MethodHandle reordered =
        MethodHandles.permuteArguments(
            canonical.asType(MethodType.genericMethodType(arity)),
            MethodType.genericMethodType(2 + arity - supplied.count()),
            argumentOrder(arity, supplied));
    return reordered.asSpreader(Object[].class, arity - supplied.count());
  }

  /**
   * Returns, for each record component, the index of the method handle argument that provides it.
   * The reply reference is argument 0, the streamed argument is argument 1, and the other
   * components follow in declaration order.
   */
  private static int[] argumentOrder(int arity, SuppliedComponents supplied) {
    int[] sources = new int[arity];
    int next = 2;
    for (int i = 0; i < arity; i++) {
      sources[i] = i == supplied.reply() ? 0 : i == supplied.argument() ? 1 : next++;
    }
    return sources;
  }

  private static RuntimeException unchecked(Throwable thrown) {
    if (thrown instanceof Error error) {
      throw error;
    }
    return thrown instanceof RuntimeException runtime
        ? runtime
        : new IllegalStateException("The constructor threw " + thrown, thrown);
  }
}
