package io.actormesh.spring.settings;

import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.NearestKey;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The environment variables whose misspelling would leave a node unprotected. */
final class ProtectiveVariables {

  private static final Pattern SECTION =
      Pattern.compile("ACTORMESH_(INGRESS_(AUTH|ACCESS|TLS)|CLUSTER_TLS)_.+");

  /** Matches the variable of a destination, and captures all but its last two words. */
  private static final Pattern DESTINATION =
      Pattern.compile("(ACTORMESH_(?:EXTERNAL|REMOTE_CLUSTERS)_.+)_[^_]+_[^_]+");

  private static final int MAX_TYPO_DISTANCE = 2;

  /**
   * The names with which other variables are compared. The list omits key files, because a
   * certificate without its key already fails the startup, and because applications use similar
   * names, such as {@code ACTORMESH_ADMIN_PEM_FILE}.
   */
  private static final List<String> NAMES =
      List.of(
          "ACTORMESH_PROFILE",
          "ACTORMESH_ADMIN_TOKEN",
          "ACTORMESH_ADMIN_TOKEN_FILE",
          "ACTORMESH_ADMIN_CERTIFICATE_FILE",
          "ACTORMESH_CLUSTER_SECRET",
          "ACTORMESH_CLUSTER_SECRET_FILE",
          "ACTORMESH_CLUSTER_TLS_ENABLED",
          "ACTORMESH_CONSUL_TOKEN",
          "ACTORMESH_CONSUL_TOKEN_FILE",
          "ACTORMESH_CONSUL_AUTHORITY_FILE",
          "ACTORMESH_CONSUL_CERTIFICATE_FILE",
          "ACTORMESH_INGRESS_ACCESS_DEFAULT",
          "ACTORMESH_INGRESS_AUTH_REQUIRED",
          "ACTORMESH_INGRESS_AUTH_API_KEYS_FILE",
          "ACTORMESH_INGRESS_AUTH_JWT_JWKS",
          "ACTORMESH_INGRESS_AUTH_JWT_SECRET",
          "ACTORMESH_INGRESS_AUTH_JWT_SECRET_FILE");

  private ProtectiveVariables() {}

  /** Fails if a variable that matches no setting appears to be meant for a protection. */
  static void rejectIfMisspelled(String variable) {
    Matcher destination = DESTINATION.matcher(variable);
    List<String> candidates =
        destination.matches()
            ? List.of(
                destination.group(1) + "_AUTHORITY_FILE",
                destination.group(1) + "_CERTIFICATE_FILE")
            : NAMES;
    Optional<String> intended =
        NearestKey.of(variable, candidates)
            .filter(
                name ->
                    NearestKey.distance(SettingTree.letters(name), SettingTree.letters(variable))
                        <= MAX_TYPO_DISTANCE);
    if (intended.isPresent() || SECTION.matcher(variable).matches()) {
      String fix =
          intended
              .map(name -> "Did you mean " + name + "?")
              .orElse("See docs/reference/configuration.md for the keys");
      throw new ConfigurationException(
          List.of(
              Finding.error(
                  variable,
                  "environment",
                  "this variable matches no setting, so its protection would not apply",
                  fix)));
    }
  }
}
