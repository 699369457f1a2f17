package io.actormesh.runtime.config;

import java.nio.file.Files;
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

    return new StateSettings(
        url.jdbcUrl(),
        state.optionalString("user", TextRule.LINE).orElse(url.user()),
        state.optionalString("password", SECRET).orElse(url.password()),
        passwordFile(state),
        Path.of(
            state.string("directory", TextRule.PATH),
            cluster.name(),
            NodeSettings.directoryName(node, cluster)),
        state.integer("connections", 1, MAX_CONNECTIONS),
        state.choice(
            "create-tables",
            Map.of("auto", dev, "on", true, "off", false, "true", true, "false", false)),
        state.choice("serializer", Map.of("actormesh", true, "application", false)),
        state.optionalString("replaces", TextRule.LINE).orElse("").strip());
  }

  private static DatabaseUrl url(StrictConfig state) {
    Optional<String> text = state.optionalString("url", SECRET);
    Optional<DatabaseUrl> url = text.flatMap(DatabaseUrl::parse);
    if (text.isPresent() && url.isEmpty()) {
      state.reject(
          "url",
          "invalid database URL (the value is not shown, because it may contain a password)",
          "Use the form jdbc:postgresql://db:5432/shop or postgres://user:password@db:5432/shop,"
              + " and percent-encode special characters in the user name and password");
    }
    return url.orElseGet(() -> new DatabaseUrl("", "", ""));
  }

  private static Optional<Path> passwordFile(StrictConfig state) {
    Optional<Path> file = state.optionalString("password-file", TextRule.PATH).map(Path::of);
    if (file.isPresent() && !state.isBlank("password")) {
      state.rejectEither(
          "password-file",
          "password",
          "password and password-file are mutually exclusive",
          "Remove one of them");
    } else if (file.isPresent() && !Files.isReadable(file.get())) {
      state.reject(
          "password-file",
          "the file '" + file.get() + "' does not exist or is not readable",
          "Set it to the path of a file that contains the password");
    }
    return file;
  }
}
