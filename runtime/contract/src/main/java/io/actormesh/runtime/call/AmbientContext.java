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
  /** A check of the thread's context each time that it is read. */
  public interface Guard {
    /** Returns the context that applies to the running code, or null if none does. */
    @Nullable CallContext check(CallContext context);
  }

  /** The values of one thread, which are kept together so that they need only one lookup. */
  static final class State {
    @Nullable CallContext context;
    @Nullable Guard guard;

    /** The context whose entries are in the MDC. */
    @Nullable CallContext logged;
  }

  static final ThreadLocal<State> STATE = ThreadLocal.withInitial(State::new);

  private AmbientContext() {}

  /** Returns the context of the call that this thread is processing, or null if there is none. */
  public static @Nullable CallContext current() {
    State state = STATE.get();
    return state.context == null || state.guard == null
        ? state.context
        : state.guard.check(state.context);
  }

  /** Returns the context that was entered last, whether or not it applies to the running code. */
  public static @Nullable CallContext unguarded() {
    return STATE.get().context;
  }

  public static @Nullable Guard guard() {
    return STATE.get().guard;
  }

  /** Sets the guard, and returns the previous one, which must be restored in a finally block. */
  public static @Nullable Guard setGuard(@Nullable Guard guard) {
    State state = STATE.get();
    Guard previous = state.guard;
    state.guard = guard;
    return previous;
  }

  /**
   * Sets the current context, which may be null, and returns the previous context. Pass the result
   * to {@link #leave} in a finally block.
   */
  public static @Nullable CallContext enter(@Nullable CallContext context) {
    State state = STATE.get();
    CallContext previous = state.context;
    state.context = context;
    return previous;
  }

  /** Restores the context that was current before {@link #enter} was called. */
  public static void leave(@Nullable CallContext previous) {
    STATE.get().context = previous;
  }
}
