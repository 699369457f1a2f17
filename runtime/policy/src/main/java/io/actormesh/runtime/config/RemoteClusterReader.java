package io.actormesh.runtime.config;

import io.actormesh.runtime.tls.ClientFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads {@code actormesh.remote-clusters}. */
final class RemoteClusterReader {

  private RemoteClusterReader() {}

  /** Returns the settings of the clusters, ordered by name. */
  static List<RemoteClusterSettings> read(StrictConfig clusters) {
    StrictConfig shared = clusters.section(InheritingSection.DEFAULT);
    RemoteClusterSettings defaults =
        read(InheritingSection.DEFAULT, new InheritingSection(shared, shared));
    rejectDefault(shared, "addresses", !defaults.addresses().isEmpty());
    rejectDefault(shared, "client-name", !defaults.clientName().isEmpty());
    List<RemoteClusterSettings> all = new ArrayList<>();
    for (String name : new TreeSet<>(clusters.names())) {
      if (!name.equals(InheritingSection.DEFAULT)) {
        InheritingSection section = new InheritingSection(clusters.section(name), shared);
        if (!TextRule.CLUSTER.accepts(name) || name.equals("local")) {
          section
              .own()
              .reject(
                  "addresses",
                  "invalid cluster name "
                      + name
                      + " (expected: "
                      + TextRule.CLUSTER.expected()
                      + ", other than local)",
                  "Rename the section");
        }
        RemoteClusterSettings cluster = read(name, section);
        checkComplete(cluster, section);
        all.add(cluster);
      }
    }
    return List.copyOf(all);
  }

  private static void rejectDefault(StrictConfig shared, String key, boolean isSet) {
    if (isSet) {
      shared.reject(
          key,
          "this setting identifies one cluster, so it cannot have a default",
          "Move it to the section of that cluster");
    }
  }

  private static RemoteClusterSettings read(String name, InheritingSection section) {
    ClientFiles tls = section.clientFiles(Duration.ofMillis(100));
    return new RemoteClusterSettings(
        name,
        section.stringList("addresses", TextRule.SEED).stream()
            .map(HostNames::address)
            .flatMap(Optional::stream)
            .distinct()
            .toList(),
        section.optionalString("server-name", TextRule.HOST),
        tls,
        Set.copyOf(section.stringList("exports", TextRule.NAME)),
        section.optionalString("client-name", TextRule.LINE).orElse(""),
        section.file("client-authority-file").map(Path::of).or(() -> tls.files().authorities()));
  }

  private static void checkComplete(RemoteClusterSettings cluster, InheritingSection section) {
    StrictConfig own = section.own();
    // An invalid list counts as set, because its error has already been reported.
    boolean calls = !cluster.addresses().isEmpty() || !own.isValid("addresses");
    boolean exports = !cluster.exports().isEmpty() || !own.isValid("exports");
    if (!calls && !exports) {
      own.reject(
          "addresses",
          "the cluster has neither addresses nor exports",
          "Set addresses to call the cluster, or exports to accept its calls");
    }
    List<String> missing =
        Stream.of("certificate-file", "key-file")
            .filter(key -> section.file(key).isEmpty())
            .toList();
    if (calls || missing.size() == 1) {
      missing.forEach(
          key ->
              own.reject(
                  key,
                  "calls to a remote cluster require a client certificate and its key",
                  "Set certificate-file and key-file to PEM files"));
    }
    if (exports && cluster.clientName().isEmpty()) {
      own.reject(
          "client-name",
          "exports require the name of the cluster's client certificate",
          "Set it to a DNS name, URI or common name in that certificate");
    }
    if (exports && cluster.clientAuthorities().isEmpty()) {
      own.reject(
          "client-authority-file",
          "exports require the CA that signs the cluster's client certificate",
          "Set client-authority-file or authority-file to a PEM file");
    }
  }
}
