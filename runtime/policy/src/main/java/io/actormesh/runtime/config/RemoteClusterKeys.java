package io.actormesh.runtime.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The validation of {@code actormesh.remote-clusters}. */
final class RemoteClusterKeys {

  private static final Map<String, TextRule> STRINGS =
      Map.of(
          "server-name",
          TextRule.HOST,
          "authority-file",
          TextRule.PATH,
          "certificate-file",
          TextRule.PATH,
          "key-file",
          TextRule.PATH,
          "client-name",
          TextRule.LINE,
          "client-authority-file",
          TextRule.PATH);

  private RemoteClusterKeys() {}

  static void check(StrictConfig clusters) {
    StrictConfig shared = clusters.section(RemoteClusterSettings.DEFAULT);
    Set<String> defaults = read(shared, Set.of());
    for (String key : List.of("addresses", "client-name")) {
      if (defaults.contains(key)) {
        shared.reject(
            key,
            "this setting identifies one cluster, so it cannot have a default",
            "Move it to the section of that cluster");
      }
    }
    for (String name : clusters.names()) {
      if (!name.equals(RemoteClusterSettings.DEFAULT)) {
        StrictConfig cluster = clusters.section(name);
        if (!TextRule.CLUSTER.accepts(name) || name.equals("local")) {
          cluster.reject(
              "addresses",
              "invalid cluster name "
                  + name
                  + " (expected: "
                  + TextRule.CLUSTER.expected()
                  + ", other than local)",
              "Rename the section");
        }
        checkComplete(cluster, read(cluster, defaults));
      }
    }
  }

  /** Validates a section, and returns the keys that have a value in it or in the defaults. */
  private static Set<String> read(StrictConfig section, Set<String> defaults) {
    Map<String, Boolean> present = new HashMap<>();
    defaults.forEach(key -> present.put(key, true));
    STRINGS.forEach(
        (key, rule) -> {
          if (has(section, key)) {
            present.put(key, section.optionalString(key, rule).isPresent());
          }
        });
    Map.of("addresses", TextRule.SEED, "exports", TextRule.NAME)
        .forEach(
            (key, rule) -> {
              if (has(section, key)) {
                present.put(key, !section.stringList(key, rule).isEmpty() || !section.isValid(key));
              }
            });
    if (has(section, "reload-interval")) {
      var unused = CertificateKeys.reloadInterval(section);
    }
    present.values().removeIf(hasValue -> !hasValue);
    return present.keySet();
  }

  private static void checkComplete(StrictConfig cluster, Set<String> present) {
    if (!present.contains("addresses") && !present.contains("exports")) {
      cluster.reject(
          "addresses",
          "the cluster has neither addresses nor exports",
          "Set addresses to call the cluster, or exports to accept its calls");
    }
    boolean hasCertificate = present.contains("certificate-file") || present.contains("key-file");
    for (String key : List.of("certificate-file", "key-file")) {
      if ((present.contains("addresses") || hasCertificate) && !present.contains(key)) {
        cluster.reject(
            key,
            "calls to a remote cluster require a client certificate and its key",
            "Set certificate-file and key-file to PEM files");
      }
    }
    if (present.contains("exports") && !present.contains("client-name")) {
      cluster.reject(
          "client-name",
          "exports require the name of the cluster's client certificate",
          "Set it to a DNS name, URI or common name in that certificate");
    }
    if (present.contains("exports")
        && !present.contains("client-authority-file")
        && !present.contains("authority-file")) {
      cluster.reject(
          "client-authority-file",
          "exports require the CA that signs the cluster's client certificate",
          "Set client-authority-file or authority-file to a PEM file");
    }
  }

  private static boolean has(StrictConfig section, String key) {
    section.declare(key);
    return section.has(key);
  }
}
