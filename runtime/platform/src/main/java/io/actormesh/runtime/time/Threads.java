package io.actormesh.runtime.time;

import io.actormesh.runtime.SuppressForbidden;
import java.util.concurrent.ThreadFactory;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates the threads of the libraries. The constructors of {@link Thread} are forbidden elsewhere,
 * because a thread would inherit the daemon status of whichever thread creates it.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class Threads {

  private Threads() {}

  /** Returns a factory of daemon threads that all have the given name. */
  public static ThreadFactory daemonFactory(String name) {
    return task -> daemon(name, task);
  }

  /** Returns an unstarted daemon thread. */
  public static Thread daemon(String name, Runnable task) {
    return create(name, task, true);
  }

  /** Returns an unstarted thread that keeps the JVM running. */
  public static Thread nonDaemon(String name, Runnable task) {
    return create(name, task, false);
  }

  @SuppressForbidden("it sets the daemon status")
  private static Thread create(String name, Runnable task, boolean daemon) {
    Thread thread = new Thread(task, name);
    thread.setDaemon(daemon);
    return thread;
  }
}
