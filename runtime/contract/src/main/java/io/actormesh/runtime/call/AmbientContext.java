package io.actormesh.runtime.call;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Thread-local access to the context of the call that the current thread is processing. The mesh
 * sets the context while a service handles a message or continues a request, so that nested calls
 * inherit the deadline, priority, identity and trace.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class AmbientContext {
  /**
   * A check of the thread's context each time that it is read.
   *
   * @hidden
   */
  public interface Guard {
    /** Returns the context that applies to the running code, or null if none does. */
    @Nullable CallContext check(CallContext context);

    /** Throws if the application has declared that it does not rely on the thread. */
    void beforeApplicationReads();
  }

  /**
   * The values of a thread. They are replaced together, because the garbage collector's write
   * barrier makes each store into a thread-local variable more expensive than an allocation.
   *
   * @param logged the context whose entries are in the MDC
   * @hidden
   */
  public record Frame(
      @Nullable CallContext context, @Nullable Guard guard, @Nullable CallContext logged) {}

  private static final Frame EMPTY = new Frame(null, null, null);
  private static final ThreadLocal<@Nullable Frame> CURRENT = new ThreadLocal<>();

  private AmbientContext() {}

  /** Returns the context of the call that this thread is processing, or null if there is none. */
  public static @Nullable CallContext current() {
    Frame frame = frame();
    return frame.context == null || frame.guard == null
        ? frame.context
        : frame.guard.check(frame.context);
  }

  /** Returns the context that was entered last, whether or not it applies to the running code. */
  public static @Nullable CallContext unguarded() {
    return frame().context;
  }

  public static @Nullable Guard guard() {
    return frame().guard;
  }

  private static Frame frame() {
    Frame frame = CURRENT.get();
    return frame == null ? EMPTY : frame;
  }

  /**
   * Sets all values of the thread, including its MDC entries. Returns the previous values, which
   * must be passed to this method in a finally block.
   */
  @SuppressWarnings("ReferenceEquality") // The comparisons only save work.
  public static Frame swap(Frame next) {
    Frame previous = frame();
    if (next != previous) {
      // Null is stored without a write barrier. Unlike remove(), it keeps the thread's entry.
      CURRENT.set(next == EMPTY ? null : next);
      if (next.logged != previous.logged) {
        LogContext.replace(previous.logged, next.logged);
      }
    }
    return previous;
  }

  /** Replaces the context and the guard until the thread's current scope ends. */
  public static void replace(CallContext context, Guard guard) {
    CURRENT.set(new Frame(context, guard, frame().logged));
  }

  /**
   * Sets the current context, which may be null, and returns the previous context. Pass the result
   * to {@link #leave} in a finally block.
   */
  public static @Nullable CallContext enter(@Nullable CallContext context) {
    Frame previous = frame();
    CURRENT.set(new Frame(context, previous.guard, previous.logged));
    return previous.context;
  }

  /** Restores the context that was current before {@link #enter} was called. */
  public static void leave(@Nullable CallContext previous) {
    var unused = enter(previous);
  }
}
