package io.actormesh.runtime.ingress.auth;

import io.actormesh.membership.secrets.CredentialFile;
import io.actormesh.membership.secrets.CredentialFileException;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.ingress.auth.ApiKeyTable.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The API keys from the configuration and from the key file. Thread-safe. */
final class ApiKeys {

  private static final Logger LOG = LoggerFactory.getLogger(ApiKeys.class);

  private final List<Entry> configured;
  private final @Nullable Path file;
  private volatile ApiKeyTable table;
  private @Nullable Stamp loadedStamp;
  private @Nullable Stamp polledStamp;

  /** The error from the last reload of the key file, or null if that reload succeeded. */
  private volatile @Nullable String reloadError;

  /**
   * The attributes used to detect a change to the key file. {@code key} is the file system's
   * identifier of the file, such as its inode, which changes when an editor replaces the file.
   */
  private record Stamp(FileTime changed, long bytes, @Nullable Object key) {
    static Stamp of(Path file) throws IOException {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return new Stamp(attributes.lastModifiedTime(), attributes.size(), attributes.fileKey());
    }
  }

  private ApiKeys(List<Entry> configured, @Nullable Path file) {
    this.configured = configured;
    this.file = file;
    this.table = new ApiKeyTable(configured);
  }

  /**
   * Loads the keys from the settings and the key file.
   *
   * @throws IOException if the file cannot be read
   */
  static ApiKeys open(IngressSecurity.ApiKeys settings) throws IOException {
    List<Entry> configured = new ArrayList<>();
    settings
        .keys()
        .forEach((identity, key) -> configured.add(new Entry(identity, key.sha256(), key.roles())));
    ApiKeys keys = new ApiKeys(List.copyOf(configured), settings.file().orElse(null));
    if (keys.file != null) {
      Stamp stamp = Files.exists(keys.file) ? Stamp.of(keys.file) : null;
      CredentialFile file = CredentialFile.read(keys.file);
      List<Entry> entries = ApiKeyFile.parse(file);
      if (entries.isEmpty() && configured.isEmpty()) {
        throw file.invalid("contains no API key");
      }
      keys.use(stamp, entries);
    }
    return keys;
  }

  ApiKeyTable table() {
    return table;
  }

  /**
   * Reloads a changed key file after two successive calls have found it in the same state. A file
   * that is being rewritten is briefly empty or incomplete, which would revoke valid keys. If the
   * file cannot be read, the previous keys remain in use.
   */
  synchronized void refresh() {
    if (file == null) {
      return;
    }
    try {
      poll(file);
    } catch (IOException | RuntimeException e) {
      String reason =
          e instanceof CredentialFileException invalid ? invalid.problem() : e.toString();
      if (!reason.equals(reloadError)) {
        LOG.warn("Failed to reload the API keys; keeping the previous keys: {}", reason);
      }
      reloadError = reason;
    }
  }

  /** Returns a warning if the last reload failed, in which case the keys may be stale. */
  Optional<String> warning() {
    return Optional.ofNullable(reloadError)
        .map(reason -> "Failed to reload the API keys; keeping the previous keys: " + reason);
  }

  private void poll(Path path) throws IOException {
    Stamp stamp = Stamp.of(path);
    boolean stable = stamp.equals(polledStamp);
    polledStamp = stamp;
    if (stamp.equals(loadedStamp)) {
      reloadError = null;
    } else if (stable) {
      List<Entry> entries = ApiKeyFile.parse(CredentialFile.read(path));
      if (stamp.equals(Stamp.of(path))) {
        use(stamp, entries);
      }
    }
  }

  private synchronized void use(@Nullable Stamp stamp, List<Entry> entries) {
    List<Entry> all = new ArrayList<>(configured);
    all.addAll(entries);
    table = new ApiKeyTable(all);
    loadedStamp = stamp;
    reloadError = null;
    LOG.info("Loaded {} API keys, {} of them from {}", all.size(), entries.size(), file);
  }
}
