package io.actormesh.runtime.controller;

import io.actormesh.runtime.util.DurableFile;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores this node's copies of the policies, one file per policy, so that they survive a restart of
 * the whole mesh. Unreadable files are quarantined. The methods block and are called only by the
 * {@link PolicyKeeper} actor.
 */
final class PolicyFiles {

  private static final Logger LOG = LoggerFactory.getLogger(PolicyFiles.class);
  static final String SUFFIX = ".policy.json";

  private final Optional<Path> directory;
  private final Map<String, StoredPolicy> saved = new HashMap<>();

  /** The files that this node has read or written and can therefore overwrite safely. */
  private final Set<Path> ownedFiles = new HashSet<>();

  private final Map<String, String> unsaved = new TreeMap<>();
  private final Map<String, String> unreadable = new TreeMap<>();
  private final List<String> obsoleteFileWarnings = new ArrayList<>();
  private String directoryError = "";

  /**
   * Creates a store in a directory, which is created on the first write if necessary.
   *
   * @param directory the directory, or empty to store nothing
   */
  PolicyFiles(Optional<Path> directory) {
    this.directory = directory;
  }

  /** Loads the stored policies. Can be called again to pick up files that have been repaired. */
  List<StoredPolicy> load() {
    Map<String, String> before = Map.copyOf(unreadable);
    unreadable.clear();
    obsoleteFileWarnings.clear();
    directoryError = "";
    List<StoredPolicy> policies = new ArrayList<>();
    if (directory.isPresent() && Files.isDirectory(directory.get())) {
      try {
        for (Path file : listPolicyFiles(directory.get())) {
          read(file).ifPresent(policies::add);
        }
        for (Path quarantined : QuarantinedFiles.list(directory.get())) {
          retryQuarantined(quarantined).ifPresent(policies::add);
        }
      } catch (IOException e) {
        directoryError = "Failed to read the policy directory " + directory.get() + ": " + e;
        LOG.error("{}", directoryError);
      }
    }
    unreadable.forEach((name, message) -> logIfNew(before, name, message));
    return policies;
  }

  private static void logIfNew(Map<String, String> before, String name, String message) {
    if (!before.containsKey(name)) {
      LOG.error("{}", message);
    }
  }

  private static List<Path> listPolicyFiles(Path dir) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(dir, "*" + SUFFIX)) {
      files.forEach(found::add);
    }
    return found;
  }

  private Optional<StoredPolicy> read(Path file) throws IOException {
    try {
      StoredPolicy policy = PolicyJson.read(Files.readAllBytes(file));
      ownedFiles.add(file);
      saved.put(policy.name(), policy);
      return Optional.of(policy);
    } catch (IOException failure) {
      QuarantinedFiles.quarantine(file);
      return Optional.empty();
    }
  }

  /** Retries reading a quarantined file, unless a new file has since been saved for its policy. */
  private Optional<StoredPolicy> retryQuarantined(Path quarantined) throws IOException {
    Path file = QuarantinedFiles.originalPath(quarantined);
    String name = file.getFileName().toString().replace(SUFFIX, "");
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      obsoleteFileWarnings.add(
          "An unreadable file of policy "
              + name
              + " was moved to "
              + quarantined
              + ". The policy has since been saved again. Delete the old file unless you need its"
              + " content.");
      return Optional.empty();
    }
    try {
      PolicyJson.read(Files.readAllBytes(quarantined));
    } catch (IOException failure) {
      unreadable.put(
          name,
          "Failed to load policy "
              + name
              + " from its file: "
              + describe(failure)
              + ". The file was moved to "
              + quarantined
              + ". Repair the file, set the policy again with 'meshctl policies put "
              + name
              + "', or delete the file if you do not need its content.");
      return Optional.empty();
    }
    Files.move(quarantined, file);
    LOG.info("Restored the policy file {}, which is readable again", file);
    return read(file);
  }

  /**
   * Describes a read failure. A {@link FileSystemException} is shown with its type because its
   * message is only the path.
   */
  private static String describe(IOException failure) {
    String message = failure.getMessage();
    return message == null || failure instanceof FileSystemException ? failure.toString() : message;
  }

  /**
   * Saves a policy atomically, so that a crash of the process or machine never leaves a partial
   * file. A failure is logged and reported by {@link #warnings}.
   */
  void save(StoredPolicy policy) {
    String name = policy.name();
    if (directory.isEmpty() || policy.equals(saved.get(name))) {
      return;
    }
    saved.remove(name);
    try {
      Path file = Files.createDirectories(directory.get()).resolve(name + SUFFIX);
      if (!ownedFiles.contains(file) && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        LOG.warn(
            "Policy file {} was not written by this node; moved it to {}",
            file,
            QuarantinedFiles.quarantine(file));
      }
      DurableFile.write(file, PolicyJson.write(policy));
      ownedFiles.add(file);
      saved.put(name, policy);
      unsaved.remove(name);
      unreadable.remove(name);
    } catch (IOException e) {
      String message =
          "Policy "
              + name
              + " is stored in memory only because actormesh.policies.directory is not"
              + " writable: "
              + e;
      if (!message.equals(unsaved.put(name, message))) {
        LOG.warn("{}", message);
      }
    }
  }

  /** Returns whether the most recently saved revision of a policy is on disk. */
  boolean isSaved(String policy) {
    return saved.containsKey(policy);
  }

  /** Returns the names of the policies that could not be written and must be saved again. */
  Set<String> unsaved() {
    return Set.copyOf(unsaved.keySet());
  }

  /**
   * Returns an error message, including the fix, for each policy whose file is unreadable and has
   * not been replaced.
   */
  Map<String, String> unreadable() {
    return Map.copyOf(unreadable);
  }

  /**
   * Returns the error that prevented listing the policy directory, or an empty string if there was
   * none.
   */
  String directoryError() {
    return directoryError;
  }

  /** Returns one message for each problem with the policy files. */
  List<String> warnings() {
    return Stream.of(
            directoryError.isEmpty() ? List.<String>of() : List.of(directoryError),
            unreadable.values(),
            obsoleteFileWarnings,
            unsaved.values())
        .flatMap(each -> each.stream())
        .toList();
  }
}
