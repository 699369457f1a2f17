package io.actormesh.runtime.config;

import io.actormesh.runtime.config.StateSettings.PrefixCheck;
import io.actormesh.runtime.secrets.CredentialFile;
import io.actormesh.runtime.secrets.CredentialFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Reads {@code actormesh.state}, the settings of the database for persistent actors. */
final class StateKeys {

  /**
   * A rule for secrets. It accepts any string, so that no validation error can reveal the secret.
   */
  private static final TextRule SECRET = new TextRule("a string", text -> true).asSecret();

  private static final int MAX_CONNECTIONS = 1000;

  private StateKeys() {}

  static StateSettings read(
      StrictConfig state,
      NodeSettings.Profile profile,
      NodeSettings.Node node,
      NodeSettings.Cluster cluster) {
    boolean dev = profile == NodeSettings.Profile.DEV;
    DatabaseUrl url = url(state);
    // The entities read this setting from their actor system, because they can run without a
    // node.
    var unused =
        state.choice(
            "replay-check", Map.of("sample", true, "always", true, "off", false, "false", false));

    int connections = state.integer("connections", 1, MAX_CONNECTIONS);
    return new StateSettings(
        url.jdbcUrl(),
        state.optionalString("user", TextRule.LINE).orElse(url.user()),
        state.optionalString("password", SECRET).orElse(url.password()),
        passwordFile(state),
        Path.of(
            state.string("directory", TextRule.PATH),
            cluster.name(),
            NodeSettings.directoryName(node, cluster)),
        connections,
        Math.min(
            connections, state.integerOr("idle-connections", MAX_CONNECTIONS, "all", connections)),
        state.choice(
            "create-tables",
            Map.of("auto", dev, "on", true, "off", false, "true", true, "false", false)),
        state.choice("serializer", Map.of("actormesh", true, "application", false)),
        state.optionalString("replaces", TextRule.LINE).orElse("").strip(),
        state.choice(
            "prefix-check", Map.of("warn", PrefixCheck.WARN, "strict", PrefixCheck.STRICT)));
  }

  private static DatabaseUrl url(StrictConfig state) {
    DatabaseUrl none = new DatabaseUrl("", "", "");
    try {
      return state
          .optionalString("url", SECRET)
          .filter(text -> state.isValid("url"))
          .map(DatabaseUrl::parse)
          .orElse(none);
    } catch (IllegalArgumentException invalid) {
      state.reject("url", String.valueOf(invalid.getMessage()), "");
      return none;
    }
  }

  private static int countLines(CredentialFile file) throws CredentialFileException {
    var unused = file.password();
    return file.lines().size();
  }

  private static Optional<Path> passwordFile(StrictConfig state) {
    Optional<Path> file =
        state
            .optionalString("password-file", TextRule.PATH)
            .filter(any -> state.isValid("password-file"))
            .map(Path::of);
    if (file.isPresent() && !state.isBlank("password")) {
      state.rejectEither(
          "password-file",
          "password",
          "password and password-file are mutually exclusive",
          "Remove one of them");
    } else if (file.isPresent()) {
      Protection.content(
              state,
              "password-file",
              file.get(),
              StateKeys::countLines,
              "Set it to the path of a file that contains the password")
          .filter(lines -> lines > 1)
          .ifPresent(
              lines ->
                  state.warn(
                      "password-file",
                      "the file has " + lines + " lines, of which only the first is used",
                      "Remove the others"));
    }
    return file;
  }
}
