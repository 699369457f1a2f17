package io.actormesh.runtime.util;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes files atomically and durably. */
public final class DurableFile {

  private static final String TEMP_SUFFIX = ".new";

  private DurableFile() {}

  /** Replaces a file as {@link #replace} does, and flushes the rename. */
  public static void write(Path file, byte[] content) throws IOException {
    replace(file, content);
    syncDirectory(file);
  }

  /**
   * Replaces a file atomically. If the write fails, for example because the disk is full, the old
   * file is unchanged and the temporary file is deleted.
   */
  public static void replace(Path file, byte[] content) throws IOException {
    Path tempFile = file.resolveSibling(file.getFileName() + TEMP_SUFFIX);
    try {
      writeAndSync(tempFile, content);
      Files.move(tempFile, file, ATOMIC_MOVE, REPLACE_EXISTING);
    } catch (IOException failure) {
      try {
        Files.deleteIfExists(tempFile);
      } catch (IOException deleteFailure) {
        failure.addSuppressed(deleteFailure);
      }
      throw failure;
    }
  }

  private static void writeAndSync(Path tempFile, byte[] content) throws IOException {
    try (FileChannel channel = FileChannel.open(tempFile, CREATE, TRUNCATE_EXISTING, WRITE)) {
      ByteBuffer buffer = ByteBuffer.wrap(content);
      while (buffer.hasRemaining()) {
        channel.write(buffer);
      }
      // The content is flushed before the rename. Otherwise, after a power failure, the rename
      // could be on disk without the content.
      channel.force(true);
    }
  }

  /**
   * Flushes the file's parent directory so that a rename is durable. Does nothing on non-POSIX file
   * systems, where directories cannot be opened.
   */
  public static void syncDirectory(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory != null && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      try (FileChannel channel = FileChannel.open(directory, READ)) {
        channel.force(true);
      }
    }
  }
}
