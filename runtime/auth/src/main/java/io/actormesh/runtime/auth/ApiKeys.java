package io.actormesh.runtime.auth;

import io.actormesh.runtime.auth.ApiKeyTable.Entry;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.secrets.CredentialFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The API keys from the configuration and from the key file. Thread-safe. */
final class ApiKeys {

  static final String FILE_SETTING = "actormesh.ingress.auth.api-keys.file";

  private static final Logger LOG = LoggerFactory.getLogger(ApiKeys.class);

  private final List<Entry> configured;
  private final @Nullable GrantFile<Entry> file;
  private volatile ApiKeyTable table;

  private ApiKeys(List<Entry> configured, @Nullable GrantFile<Entry> file) {
    this.configured = configured;
    this.file = file;
    this.table =
        file == null ? new ApiKeyTable(configured, Set.of()) : withFile(configured, file, Set.of());
  }

  /**
   * Loads the keys from the settings and the key file.
   *
   * @throws IOException if the file is unreadable or malformed, or if there is no key at all
   */
  static ApiKeys open(IngressSecurity.ApiKeys settings) throws IOException {
    List<Entry> configured = new ArrayList<>();
    settings
        .keys()
        .forEach((identity, key) -> configured.add(new Entry(identity, key.sha256(), key.roles())));
    Path path = settings.file().orElse(null);
    if (path == null) {
      return new ApiKeys(configured, null);
    }
    GrantFile<Entry> file =
        new GrantFile<>(FILE_SETTING, path, Integer.MAX_VALUE, ApiKeyFile::parse);
    if (file.entries().isEmpty() && configured.isEmpty()) {
      throw new CredentialFile(path, "").invalid("contains no API key");
    }
    return new ApiKeys(configured, file);
  }

  ApiKeyTable table() {
    return table;
  }

  /** Applies a change of the key file. This method blocks. */
  synchronized void refresh() {
    if (file != null && file.poll()) {
      // A mistake in the file must not free the identity of a key for a token.
      table =
          withFile(configured, file, file.warning().isPresent() ? table.identities() : Set.of());
    }
  }

  /** Returns a warning while the key file is unreadable or has a malformed line. */
  Optional<String> warning() {
    return file == null ? Optional.empty() : file.warning();
  }

  private static ApiKeyTable withFile(
      List<Entry> configured, GrantFile<Entry> file, Set<String> reserved) {
    List<Entry> all = new ArrayList<>(configured);
    all.addAll(file.entries());
    LOG.info(
        "Loaded {} API keys, {} of them from {}", all.size(), file.entries().size(), FILE_SETTING);
    return new ApiKeyTable(all, reserved);
  }
}
