package io.actormesh.runtime.auth;

import io.actormesh.runtime.auth.ApiKeyTable.Entry;
import io.actormesh.runtime.call.Identity;
import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Parses the lines of an API key file. Each line contains an identity, the SHA-256 hash of its key
 * and, optionally, its roles.
 */
final class ApiKeyFile {

  private ApiKeyFile() {}

  static Entry parse(CredentialFile file, CredentialFile.Line line) throws CredentialFileException {
    file.checkFields(line);
    List<String> fields = line.fields();
    if (fields.size() < 2
        || fields.size() > 3
        || !Identity.isValid(fields.get(0))
        || !fields.get(1).matches("[0-9A-Fa-f]{64}")) {
      throw file.malformed(
          line, "an identity, a SHA-256 hash of 64 hexadecimal digits, and optional roles");
    }
    String hash = fields.get(1).toLowerCase(Locale.ROOT);
    if (IngressSecurity.ApiKey.isOfEmptyKey(hash)) {
      throw file.malformed(line, "the hash of a key that is not empty");
    }
    List<String> roles = fields.size() == 3 ? List.of(fields.get(2).split(",", -1)) : List.of();
    if (roles.stream().anyMatch(role -> role.startsWith("#"))) {
      throw file.malformed(line, "a space before the # of a comment");
    }
    return new Entry(fields.get(0), hash, Set.copyOf(roles));
  }
}
