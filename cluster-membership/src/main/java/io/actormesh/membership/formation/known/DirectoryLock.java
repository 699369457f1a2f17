package io.actormesh.membership.formation.known;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.actormesh.membership.NodeId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive lock on a node's directory, which proves that its former holders have ended. The
 * lines of the locked file are the format version, the file's inode number, and the latest holders.
 * A copy of the file has another inode, and proves nothing. The methods block.
 */
public final class DirectoryLock implements AutoCloseable {

  private static final String NAME = "members.lock";
  private static final String VERSION = "1";

  /**
   * The number of holders in the file. A process can die before it has reported its predecessor.
   */
  private static final int MAX_HOLDERS = 32;

  private static final int MAX_BYTES = 16 * 1024;

  /** The files that this JVM has open. Closing a second channel would release their locks. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path file;
  private final FileChannel channel;
  private final List<NodeId> predecessors;

  private DirectoryLock(Path file, FileChannel channel, List<NodeId> predecessors) {
    this.file = file;
    this.channel = channel;
    this.predecessors = predecessors;
  }

  /**
   * Locks a directory and records the new holder. Returns empty if another process has the lock.
   */
  public static Optional<DirectoryLock> tryAcquire(Path directory, NodeId self) throws IOException {
    Path file = Files.createDirectories(directory).toRealPath().resolve(NAME);
    if (!OPEN.add(file)) {
      return Optional.empty();
    }
    FileChannel channel = null;
    DirectoryLock lock = null;
    try {
      channel = FileChannel.open(file, CREATE, READ, WRITE);
      if (channel.tryLock() != null) {
        lock = new DirectoryLock(file, channel, addHolder(channel, identity(file), self));
      }
      return Optional.ofNullable(lock);
    } finally {
      if (lock == null) {
        release(file, channel);
      }
    }
  }

  /** Omits the device number, which can change when a volume is attached again. */
  private static String identity(Path file) throws IOException {
    boolean hasInodes = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return Files.getAttribute(file, hasInodes ? "unix:ino" : "creationTime").toString();
  }

  private static List<NodeId> addHolder(FileChannel channel, String identity, NodeId self)
      throws IOException {
    ByteBuffer content = ByteBuffer.allocate(MAX_BYTES);
    int read = 1;
    while (read > 0) {
      read = channel.read(content);
    }
    String header = VERSION + "\n" + identity + "\n";
    String text = UTF_8.decode(content.flip()).toString();
    List<NodeId> former =
        text.startsWith(header)
            ? text.lines().skip(2).flatMap(line -> NodeId.parse(line).stream()).toList()
            : List.of();
    ByteBuffer next =
        UTF_8.encode(
            Stream.concat(Stream.of(self), former.stream())
                .limit(MAX_HOLDERS)
                .map(NodeId::toString)
                .collect(Collectors.joining("\n", header, "\n")));
    channel.position(0);
    while (next.hasRemaining()) {
      channel.write(next);
    }
    channel.truncate(channel.position()).force(true);
    return former;
  }

  /** Returns the processes that have held this lock. */
  public Set<NodeId> predecessors() {
    return Set.copyOf(predecessors);
  }

  @Override
  public void close() throws IOException {
    release(file, channel);
  }

  private static void release(Path file, @Nullable FileChannel channel) throws IOException {
    try {
      if (channel != null) {
        channel.close();
      }
    } finally {
      OPEN.remove(file);
    }
  }
}
