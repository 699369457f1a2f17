package io.actormesh.test;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * A JUnit extension that holds a file lock while a test class runs. JUnit's own resource locks
 * apply to only one JVM.
 */
final class BuildLock implements BeforeAllCallback {

  private static final Path ROOT_TARGET = Path.of("../../target");

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    ExtensionContext.Store store = context.getStore(Namespace.create(BuildLock.class));
    // A nested class already has the lock of its enclosing class.
    if (store.get(FileChannel.class) == null) {
      boolean beside =
          Tier.isFull() && context.getRequiredTestClass().isAnnotationPresent(MostlyWaits.class);
      String name = beside ? "waiting-jvms.lock" : "jvms.lock";
      FileChannel file =
          FileChannel.open(Files.createDirectories(ROOT_TARGET).resolve(name), CREATE, WRITE);
      // JUnit closes the channel after the class, which releases the lock.
      store.put(FileChannel.class, file);
      file.lock();
    }
  }
}
