package io.actormesh.runtime.context;

import io.actormesh.runtime.SuppressForbidden;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the classes on the current thread's stack, in less than a third of the time that a {@link
 * StackWalker} needs on Java 17. The only API for this is a method of {@code SecurityManager},
 * which works without installing one, but which a later JDK may remove.
 */
final class StackClasses {
  private static final @Nullable Supplier<Class<?>[]> READER = newReader();

  @SuppressWarnings("removal")
  @SuppressForbidden("the class is optional, and is never installed")
  private static final class Reader extends SecurityManager implements Supplier<Class<?>[]> {
    static Supplier<Class<?>[]> create() {
      return new Reader();
    }

    @Override
    public Class<?>[] get() {
      return getClassContext();
    }
  }

  private StackClasses() {}

  private static @Nullable Supplier<Class<?>[]> newReader() {
    try {
      Supplier<Class<?>[]> reader = Reader.create();
      return reader.get() == null ? null : reader;
    } catch (LinkageError | RuntimeException unavailable) {
      return null;
    }
  }

  /** Returns the class of each frame, innermost first, or null if this JDK cannot provide them. */
  static Class<?> @Nullable [] read() {
    return READER == null ? null : READER.get();
  }
}
