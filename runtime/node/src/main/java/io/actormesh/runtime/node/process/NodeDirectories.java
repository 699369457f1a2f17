package io.actormesh.runtime.node.process;

import io.actormesh.membership.formation.known.KnownMeshFile;
import io.actormesh.runtime.config.NodeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Recovers the policy directory and the embedded database of a node whose address has changed. */
public final class NodeDirectories {

  private NodeDirectories() {}

  /**
   * Renames the data directories that are named after the node's former address, so that the node
   * keeps its data. Must be called before the node binds its cluster port.
   *
   * @return warnings about directories that may contain this node's data but were not renamed
   */
  public static List<String> takeOver(NodeSettings settings) {
    List<String> warnings = new ArrayList<>();
    settings
        .policies()
        .directory()
        .ifPresent(
            path -> {
              NodeDirectory policies = new NodeDirectory(path, settings);
              policies.takeOver().ifPresent(former -> recordFormerAddress(path, former));
              warnings.addAll(policies.warnings());
            });
    if (settings.state().embedded()) {
      // If this fails, EmbeddedDatabaseCheck rejects the start.
      var unused = new NodeDirectory(settings.state().directory(), settings).takeOver();
    }
    return List.copyOf(warnings);
  }

  /**
   * Records in {@code members.json} which of the listed members was this node. A file without the
   * field {@code self} lacks this information, so the member's address is derived from the former
   * directory name.
   */
  private static void recordFormerAddress(Path directory, String formerName) {
    new KnownMeshFile(directory)
        .recordSelf(
            address ->
                NodeSettings.asFileName(address.replaceFirst(":(\\d+)$", "-$1"))
                    .equals(formerName));
  }
}
