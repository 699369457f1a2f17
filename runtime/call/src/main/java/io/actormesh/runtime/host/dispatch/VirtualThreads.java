package io.actormesh.runtime.host.dispatch;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandles;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;

/** Access to the virtual threads of Java 21 from code that is compiled for Java 17. */
final class VirtualThreads {
  private VirtualThreads() {}

  /**
   * Returns a factory for virtual threads, or empty if this JVM has none.
   *
   * @param template a factory whose class loader and handler for fatal errors the threads get
   */
  static Optional<ThreadFactory> factory(ThreadFactory template) {
    if (Runtime.version().feature() < 21) {
      return Optional.empty();
    }
    ThreadFactory virtual = newFactory();
    Thread unstarted = template.newThread(() -> {});
    return Optional.of(
        task -> {
          Thread thread = virtual.newThread(task);
          thread.setContextClassLoader(unstarted.getContextClassLoader());
          thread.setUncaughtExceptionHandler(unstarted.getUncaughtExceptionHandler());
          return thread;
        });
  }

  /** Returns {@code Thread.ofVirtual().factory()}. */
  private static ThreadFactory newFactory() {
    try {
      MethodHandles.Lookup lookup = MethodHandles.publicLookup();
      Class<?> type = lookup.findClass("java.lang.Thread$Builder$OfVirtual");
      Object builder = lookup.findStatic(Thread.class, "ofVirtual", methodType(type)).invoke();
      return (ThreadFactory)
          lookup.findVirtual(type, "factory", methodType(ThreadFactory.class)).invoke(builder);
    } catch (Throwable e) {
      throw new IllegalStateException("Failed to create a factory for virtual threads", e);
    }
  }
}
