package io.actormesh.test.runner;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An output stream whose file changes with each test class. Loggers and threads can outlive a
 * class, so {@code System.out} itself has to remain the same object.
 */
final class RedirectedOutput extends OutputStream {

  private OutputStream file = OutputStream.nullOutputStream();

  synchronized void redirectTo(Path path) throws IOException {
    file.close();
    Files.createDirectories(path.toAbsolutePath().getParent());
    // The stream of Files.newOutputStream would be closed by a write from an interrupted thread.
    file = new FileOutputStream(path.toFile());
  }

  @Override
  public synchronized void write(int value) throws IOException {
    file.write(value);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    file.write(bytes, offset, length);
  }
}
