package io.actormesh.runtime.context;

import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The application's framework, such as Spring. A JVM has at most one, because a framework keeps the
 * current request and user in static thread-local variables. Implementations are thread-safe.
 */
public abstract class Framework {

  private static volatile @Nullable Framework installed;

  /** Makes a framework that of all nodes in this JVM. */
  public static void install(Framework framework) {
    installed = framework;
  }

  static @Nullable Framework installed() {
    return installed;
  }

  /** Returns the request that the framework is serving on the current thread, or null. */
  static @Nullable OutsideRequest outsideRequest() {
    Framework framework = installed;
    return framework == null ? null : framework.currentRequest();
  }

  /** Returns whether an exception is the framework's decision to deny the user. */
  public static boolean isDenial(Throwable error) {
    Framework framework = installed;
    return framework != null && framework.denies(error);
  }

  /** Returns the HTTP status that the framework's annotations give to a type of error. */
  public static OptionalInt annotatedStatus(Class<?> error) {
    Framework framework = installed;
    return framework == null ? OptionalInt.empty() : framework.statusOf(error);
  }

  /** Implements {@link #outsideRequest}. */
  protected abstract @Nullable OutsideRequest currentRequest();

  /**
   * Makes the user of a request the framework's user on the current thread.
   *
   * @param origin the request, or null for work that has no user
   * @return the action that restores the previous user
   */
  protected abstract Runnable bind(@Nullable RequestOrigin origin);

  /** Implements {@link #isDenial}. */
  protected abstract boolean denies(Throwable error);

  /** Implements {@link #annotatedStatus}. */
  protected abstract OptionalInt statusOf(Class<?> error);
}
