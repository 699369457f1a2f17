package io.actormesh.runtime.controller;

import io.actormesh.runtime.config.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This node's default policy directory under another mesh name.
 *
 * @param target this node's current policy directory
 */
record OtherMeshDirectory(String name, Path directory, Set<String> policies, Path target)
    implements OtherMesh {

  /**
   * Returns the directories, or none if this node's directory does not depend on the name. Blocks.
   */
  static List<OtherMesh> find(NodeSettings settings) {
    Path own = settings.policies().directory().orElse(null);
    String mesh = settings.cluster().name();
    if (own == null
        || !own.endsWith(Path.of("actormesh-policies", mesh, settings.directoryName()))) {
      return List.of();
    }
    Path target = own.toAbsolutePath();
    List<OtherMesh> found = new ArrayList<>();
    for (Path other : list(target.resolve("../..").normalize())) {
      if (!fileName(other).equals(mesh)) {
        list(other).stream()
            .filter(directory -> mayBelongTo(settings, fileName(directory)))
            .map(each -> new OtherMeshDirectory(fileName(other), each, policiesIn(each), target))
            .forEach(found::add);
      }
    }
    return found;
  }

  /** The directory of a node without a name is {@code host-port}, and the host can change. */
  private static boolean mayBelongTo(NodeSettings settings, String directory) {
    return directory.equals(settings.directoryName())
        || directory.endsWith("-" + settings.cluster().port());
  }

  private static Set<String> policiesIn(Path directory) {
    return list(directory).stream()
        .map(OtherMeshDirectory::fileName)
        .filter(file -> file.endsWith(PolicyFiles.SUFFIX))
        .map(file -> file.substring(0, file.length() - PolicyFiles.SUFFIX.length()))
        .collect(Collectors.toSet());
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    } catch (IOException missingOrForeign) {
      return List.of();
    }
  }

  private static String fileName(Path path) {
    return String.valueOf(path.getFileName());
  }

  @Override
  public Set<String> statefulServices() {
    return Set.of();
  }

  @Override
  public boolean isRunning() {
    return false;
  }

  @Override
  public Optional<String> read(String policy) {
    try {
      return Optional.of(Files.readString(directory.resolve(policy + PolicyFiles.SUFFIX)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  @Override
  public String fix(List<String> names) {
    return "To apply them, move "
        + names.stream().map(name -> name + PolicyFiles.SUFFIX).collect(Collectors.joining(", "))
        + (" from " + directory + " to " + target + ", and restart this node.")
        + " To discard them, delete those files.";
  }
}
