package io.actormesh.runtime.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A stored value that is decoded once for several readers. Each reader receives its own copy of the
 * mutable parts. A failure is not shared, and a value that cannot be copied is decoded for each
 * reader. Thread-safe.
 */
public final class SharedValue implements Supplier<Object> {

  private final Supplier<Object> decoder;
  private final Function<Object, Optional<UnaryOperator<Object>>> copiers;

  /** The decoded value. The reference is soft, because only the encoded size counts in budgets. */
  @GuardedBy("this") private @Nullable SoftReference<Object> decoded;

  /** The function that copies the value, or null if the value has turned out to have none. */
  @GuardedBy("this") private @Nullable UnaryOperator<Object> copier = UnaryOperator.identity();

  /**
   * Creates a value without decoding it.
   *
   * @param copiers returns the function that copies the mutable parts of a decoded value, if any
   */
  public SharedValue(
      Supplier<Object> decoder, Function<Object, Optional<UnaryOperator<Object>>> copiers) {
    this.decoder = decoder;
    this.copiers = copiers;
  }

  /** Returns the copier of a value whose class is immutable, and otherwise empty. */
  public static Optional<UnaryOperator<Object>> ifImmutable(Object value) {
    return Immutability.ofClass(value.getClass())
        ? Optional.of(UnaryOperator.identity())
        : Optional.empty();
  }

  @Override
  public Object get() {
    Object value;
    UnaryOperator<Object> copy;
    // A reader waits here only for the work that it would otherwise do itself.
    synchronized (this) {
      value = decoded == null ? null : decoded.get();
      if (value == null && copier != null) {
        value = decoder.get();
        copier = copiers.apply(value).orElse(null);
        if (copier == null) {
          return value;
        }
        decoded = new SoftReference<>(value);
      }
      copy = copier;
    }
    return value == null || copy == null ? decoder.get() : copy.apply(value);
  }
}
