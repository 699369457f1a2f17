package io.actormesh.membership.formation.known;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.actormesh.runtime.util.DurableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the last known members in {@code members.json}, so that a restarted node can find them.
 * The methods perform blocking I/O. {@link #save} and {@link #setOutdated} may run concurrently
 * with each other, but not with themselves.
 *
 * <p>An empty marker file is named {@code members.outdated} while a change is unsaved, and {@code
 * members.current} otherwise. Renaming it needs no free space.
 */
public final class KnownMeshFile implements KnownMeshSaver.Storage {

  private static final Logger LOG = LoggerFactory.getLogger(KnownMeshFile.class);

  /**
   * The JSON mapper. It ignores unknown fields, so fields can be added without changing the format
   * version.
   */
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private static final int VERSION = 1;
  private static final String NAME = "members.json";
  private static final String CURRENT = "members.current";
  public static final String OUTDATED = "members.outdated";

  private record Content(
      int format,
      long changedAt,
      Map<String, String> members,
      @Nullable String clusterId,
      @Nullable String self,
      @Nullable Set<String> pending,
      @Nullable Map<String, String> pledges) {}

  private final Path directory;

  /** Creates an instance for the given directory, which is created on the first save. */
  public KnownMeshFile(Path directory) {
    this.directory = directory;
  }

  /** Returns the saved cluster, which has no members if the file is missing or unreadable. */
  public RememberedCluster load() {
    RememberedCluster cluster = loadList();
    return Files.exists(directory.resolve(OUTDATED)) ? cluster.asOutdated() : cluster;
  }

  private RememberedCluster loadList() {
    Path file = directory.resolve(NAME);
    try {
      return Files.exists(file) ? read(Files.readAllBytes(file)) : RememberedCluster.NONE;
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "Failed to read the members of the previous mesh from {}; this node will not wait for"
              + " them: {}",
          file,
          e.toString());
      return RememberedCluster.NONE;
    }
  }

  private static RememberedCluster read(byte[] bytes) throws IOException {
    Content content = JSON.readValue(bytes, Content.class);
    if (content == null || content.format() != VERSION || content.members() == null) {
      throw new IOException("unsupported file format; expected format version " + VERSION);
    }
    return new RememberedCluster(
        new KnownMesh(
            content.changedAt(),
            content.members(),
            false,
            Objects.requireNonNullElse(content.pending(), Set.of()),
            Objects.requireNonNullElse(content.pledges(), Map.of())),
        Objects.requireNonNullElse(content.clusterId(), ""),
        Objects.requireNonNullElse(content.self(), ""));
  }

  /**
   * Records which of the saved member addresses belongs to this node, unless the file already
   * identifies that address.
   */
  public void recordSelf(Predicate<String> isOwnAddress) {
    RememberedCluster cluster = load();
    if (cluster.self().isEmpty()) {
      cluster.mesh().members().keySet().stream()
          .filter(isOwnAddress)
          .findFirst()
          .ifPresent(self -> trySave(new RememberedCluster(cluster.mesh(), cluster.id(), self)));
    }
  }

  private void trySave(RememberedCluster cluster) {
    try {
      save(cluster);
    } catch (IOException e) {
      LOG.warn("Failed to record this node's former address in {}: {}", this, e.toString());
    }
  }

  /**
   * Saves the cluster atomically, so that a crash of the process or the machine cannot leave a
   * partial file.
   */
  @Override
  public void save(RememberedCluster cluster) throws IOException {
    KnownMesh mesh = cluster.mesh();
    Content saved =
        new Content(
            VERSION,
            mesh.changedAt(),
            new TreeMap<>(mesh.members()),
            cluster.id(),
            cluster.self(),
            new TreeSet<>(mesh.pending()),
            new TreeMap<>(mesh.pledges()));
    DurableFile.replace(
        Files.createDirectories(directory).resolve(NAME), JSON.writeValueAsBytes(saved));
    syncDirectory();
  }

  @Override
  public void setOutdated(boolean outdated) throws IOException {
    Path source = directory.resolve(outdated ? CURRENT : OUTDATED);
    Path target = directory.resolve(outdated ? OUTDATED : CURRENT);
    if (Files.exists(source)) {
      Files.move(source, target, ATOMIC_MOVE, REPLACE_EXISTING);
      syncDirectory();
    } else if (!Files.exists(target)) {
      Files.createDirectories(directory);
      Files.createFile(target);
      syncDirectory();
    }
  }

  /** Flushes the directory, so that a power failure cannot restore the previous list or marker. */
  private void syncDirectory() {
    try {
      DurableFile.syncDirectory(directory.resolve(NAME));
    } catch (IOException e) {
      // Some network and FUSE file systems cannot flush a directory. A node must still run on them.
      LOG.debug("Failed to flush the directory {}: {}", directory, e.toString());
    }
  }

  @Override
  public void checkWritable() throws IOException {
    Files.createDirectories(directory);
    Files.deleteIfExists(directory.resolve(CURRENT));
    Files.createFile(directory.resolve(CURRENT));
  }

  @Override
  public String toString() {
    return directory.resolve(NAME).toString();
  }
}
