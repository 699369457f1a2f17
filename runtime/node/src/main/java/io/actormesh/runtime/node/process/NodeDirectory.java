package io.actormesh.runtime.node.process;

import io.actormesh.runtime.config.NodeSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A data directory that is named after its node. If the node has no configured name, the directory
 * name is {@code host-port}. When such a node restarts at a different address, it must rename its
 * former directory to keep its data.
 *
 * <p>A sibling directory is considered to be the former directory if its name contains the same
 * port and no node is listening at the address in its name. It is renamed only if no other
 * directory meets these conditions. The methods of this class perform blocking I/O.
 */
final class NodeDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(NodeDirectory.class);
  private static final int CONNECT_TIMEOUT_MILLIS = 1000;

  /**
   * The maximum number of sibling directories whose addresses are probed for a running node. If
   * there are more candidates, they are only listed in a warning, because probing them would delay
   * startup.
   */
  private static final int MAX_PROBES = 4;

  private final Path directory;
  private final NodeSettings settings;
  private final List<String> warnings = new ArrayList<>();

  NodeDirectory(Path directory, NodeSettings settings) {
    this.directory = directory;
    this.settings = settings;
  }

  /**
   * Returns warnings about directories that may contain this node's data but were not renamed. Each
   * warning explains how to fix the problem.
   */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Renames the node's former directory to the current directory name, unless the current directory
   * already exists.
   *
   * @return the former name of the directory, or empty if no directory was renamed
   */
  Optional<String> takeOver() {
    String directoryName = String.valueOf(directory.getFileName());
    if (Files.exists(directory) || !directoryName.equals(settings.directoryName())) {
      return Optional.empty();
    }
    try {
      List<Path> abandoned = abandonedSiblings();
      if (abandoned.size() == 1) {
        Files.move(abandoned.get(0), directory, StandardCopyOption.ATOMIC_MOVE);
        LOG.info("Moved the data of this node from {} to {}", abandoned.get(0), directory);
        return Optional.of(String.valueOf(abandoned.get(0).getFileName()));
      }
      if (!abandoned.isEmpty()) {
        warn("its data may be in one of " + abandoned);
      }
    } catch (IOException failure) {
      warn("renaming its previous directory failed (" + failure + ")");
    }
    return Optional.empty();
  }

  private void warn(String reason) {
    warnings.add(
        "This node has started with the empty directory "
            + directory.toAbsolutePath()
            + ", although "
            + reason
            + ". To use that data, stop the node and rename the directory. Set MESH_NODE to give"
            + " the node a name that does not depend on its address.");
  }

  private List<Path> abandonedSiblings() throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent == null || !Files.isDirectory(parent)) {
      return List.of();
    }
    List<Path> candidates;
    try (Stream<Path> siblings = Files.list(parent)) {
      candidates = siblings.filter(Files::isDirectory).filter(this::isCandidate).sorted().toList();
    }
    return candidates.size() > MAX_PROBES
        ? candidates
        : candidates.stream().filter(sibling -> !isInUse(sibling)).toList();
  }

  /**
   * Returns whether a sibling directory may belong to this node. If the node has a configured name,
   * only the directory that is named after its current address qualifies. Otherwise, any directory
   * with the same port qualifies.
   */
  private boolean isCandidate(Path sibling) {
    String name = String.valueOf(sibling.getFileName());
    return settings.node().name().isPresent()
        ? name.equals(settings.addressDirectoryName())
        : name.endsWith("-" + settings.cluster().port());
  }

  private boolean isInUse(Path sibling) {
    String name = String.valueOf(sibling.getFileName());
    String host = name.substring(0, name.lastIndexOf('-')).replace('_', ':');
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(host, settings.cluster().port()), CONNECT_TIMEOUT_MILLIS);
      return true;
    } catch (IOException unreachable) {
      return false;
    }
  }
}
