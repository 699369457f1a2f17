package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StartRejectedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Fails the startup of a node that would create an empty embedded database while a sibling
 * directory contains a database that no member of the mesh uses. A database directory is named
 * after its node, so this happens when the node's port or name has changed.
 */
final class EmbeddedDatabaseCheck {
  private static final String FILE = "state.mv.db";

  private EmbeddedDatabaseCheck() {}

  /**
   * Checks a node's directory before the database is opened. Blocks.
   *
   * @param members the names of the mesh's other nodes, which are their addresses by default
   */
  static void run(Path directory, Collection<String> members) {
    Path own = directory.toAbsolutePath();
    Path parent = own.getParent();
    if (Files.exists(own) || parent == null || !Files.isDirectory(parent)) {
      return;
    }
    Set<String> used =
        members.stream()
            .flatMap(name -> Stream.of(name, name.replaceFirst("^\\[?(.*?)]?:(\\d+)$", "$1-$2")))
            .map(NodeSettings::asFileName)
            .collect(Collectors.toSet());
    List<Path> unused;
    try (Stream<Path> siblings = Files.list(parent)) {
      unused =
          siblings
              .filter(sibling -> Files.exists(sibling.resolve(FILE)))
              .filter(sibling -> !used.contains(String.valueOf(sibling.getFileName())))
              .sorted()
              .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (!unused.isEmpty()) {
      throw new StartRejectedException(
          "The entities of this node would start without their stored data.",
          List.of(
              "The embedded database is named after the node's name, or its host and port. "
                  + own
                  + " does not exist, but data is stored in "
                  + unused.stream().map(Path::toString).collect(Collectors.joining(" and ")),
              "To use that data, rename its directory to "
                  + own.getFileName()
                  + ", or restore MESH_PORT and MESH_NODE. To start with empty entities, create the"
                  + " missing directory"),
          null);
    }
  }
}
