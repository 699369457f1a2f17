package io.actormesh.runtime.config;

import static io.actormesh.runtime.config.PekkoRule.Treatment.ALIAS;
import static io.actormesh.runtime.config.PekkoRule.Treatment.DEFAULT;
import static io.actormesh.runtime.config.PekkoRule.Treatment.FIXED;
import static io.actormesh.runtime.config.PekkoRule.Treatment.MERGED;
import static io.actormesh.runtime.config.PekkoRule.Treatment.RISKY;
import static io.actormesh.runtime.config.PekkoRule.Treatment.UNUSED;

import com.typesafe.config.Config;
import io.actormesh.membership.pekko.MeshReplicator;
import io.actormesh.runtime.config.PekkoRule.Treatment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The rules for all Pekko settings that the mesh sets or depends on. Tests fail if the mesh sets a
 * key that has no rule, or if docs/reference/pekko-settings.md differs from this list.
 */
final class PekkoRules {

  private static final String ARTERY = "pekko.remote.artery.";
  private static final String CLUSTER = "pekko.cluster.";
  private static final String DATA = MeshReplicator.PEKKO_SECTION + ".";
  private static final String SHUTDOWN = "pekko.coordinated-shutdown.";
  private static final String BOOTSTRAP = "pekko.management.cluster.bootstrap.";
  private static final String LOOKUP = BOOTSTRAP + "contact-point-discovery.";

  private static final Predicate<Config> SHARED_REPLICATOR =
      system -> !system.hasPath(MeshReplicator.SECTION);

  private static final String SEPARATE_REPLICATOR =
      "The mesh shares the default replicator while the actor system is named 'actormesh'. Set"
          + " another name with MeshNodeBuilder.systemName to give the mesh a separate replicator";

  static final List<PekkoRule> ALL = new PekkoRules().build();

  private final List<PekkoRule> rules = new ArrayList<>();

  private PekkoRules() {}

  /** Returns the most specific rule that covers the path. */
  static Optional<PekkoRule> find(String path) {
    return ALL.stream()
        .filter(rule -> rule.covers(path))
        .max(Comparator.comparingInt(rule -> rule.key().length()));
  }

  private List<PekkoRule> build() {
    PekkoAlias.ALL.forEach(alias -> replaced(ALIAS, alias.pekkoKey(), alias.meshKey()));
    actors();
    remoting();
    cluster();
    clusterTools();
    shutdown();
    discovery();
    persistence();
    return List.copyOf(rules);
  }

  private void actors() {
    add(FIXED, "pekko.actor.provider", "Every node uses the cluster provider. Remove the setting");
    honored(DEFAULT, "pekko.", "fail-mixed-versions", "log-dead-letters-during-shutdown");
    honored(DEFAULT, "pekko.", "logger-startup-timeout", "java-flight-recorder.enabled");
    honored(DEFAULT, "pekko.scheduler.", "implementation");
    for (String pool : List.of("actor.default", "actor.internal", "remote.default-remote")) {
      honored(DEFAULT, "pekko." + pool + "-dispatcher.", "fork-join-executor.parallelism-max");
    }
    // The rules cover the whole dispatchers, because an application can replace them by aliases.
    honored(DEFAULT, "pekko.", "actor.internal-dispatcher", "remote.default-remote-dispatcher");
    honored(MERGED, "pekko.", "daemonic");
    riskyIf(
        true,
        "pekko.actor.allow-java-serialization",
        "Java deserialization lets anyone who can reach the cluster port run code. Enable"
            + " actormesh.cluster.tls, or use another serializer");
    String internal = "The mesh depends on the default value. Remove the setting";
    for (String key :
        List.of(
            "pekko.actor.serializers.jackson-cbor",
            "pekko.actor.serializers.actormesh-*",
            "pekko.actor.serialization-identifiers.jackson-cbor",
            "pekko.actor.serialization-identifiers.actormesh-*",
            "pekko.actor.serialization-bindings.\"io.actormesh.membership.*",
            "pekko.actor.serialization-bindings.\"io.actormesh.runtime.*",
            "pekko.serialization.jackson.actormesh-*",
            "pekko.discovery.actormesh-*",
            CLUSTER + "configuration-compatibility-check.checkers.actormesh")) {
      add(RISKY, key, internal);
    }
  }

  private void remoting() {
    honored(DEFAULT, ARTERY, "bind.bind-timeout", "log-frame-size-exceeding");
    honored(DEFAULT, ARTERY, "propagate-harmless-quarantine-events");
    honored(DEFAULT, "pekko.io.tcp.", "register-timeout");
    honored(DEFAULT, ARTERY + "advanced.", "handshake-timeout", "inject-handshake-interval");
    honored(DEFAULT, ARTERY + "advanced.", "give-up-system-message-after");
    replaced(FIXED, ARTERY + "transport", "actormesh.cluster.tls.enabled");
    replaced(UNUSED, ARTERY + "ssl", "actormesh.cluster.tls");
    honored(MERGED, ARTERY + "ssl.rotating-keys-engine.", "protocol", "enabled-algorithms");
    riskyIf(false, ARTERY + "enabled", "The mesh requires Artery. Remove the setting");
    riskyIf(
        true,
        ARTERY + "untrusted-mode",
        "It drops the mesh's control messages. Use actormesh.cluster.tls instead");
  }

  private void cluster() {
    honored(MERGED, CLUSTER, "roles");
    honored(
        DEFAULT, "pekko.actor.deployment.", "\"/cluster/core/daemon/downingProvider\".dispatcher");
    honored(DEFAULT, CLUSTER, "gossip-interval", "leader-actions-interval", "use-dispatcher");
    honored(DEFAULT, CLUSTER, "unreachable-nodes-reaper-interval", "periodic-tasks-initial-delay");
    honored(DEFAULT, CLUSTER, "retry-unsuccessful-join-after", "jmx.multi-mbeans-in-same-jvm");
    honored(DEFAULT, CLUSTER, "log-info", "split-brain-resolver.down-all-when-unstable");
    honored(DEFAULT, CLUSTER, "down-removal-margin", "failure-detector.monitored-by-nr-of-members");
    replaced(FIXED, CLUSTER + "downing-provider-class", "actormesh.cluster.split-brain");
    for (String key : List.of("implementation-class", "min-std-deviation")) {
      replaced(FIXED, CLUSTER + "failure-detector." + key, "actormesh.cluster.failure-detector");
    }
    String twice = "A singleton or an entity can run on two nodes at once. Remove the setting";
    for (String strategy : List.of("keep-majority", "static-quorum")) {
      riskyUnless("", CLUSTER + "split-brain-resolver." + strategy + ".role", twice);
    }
    riskyUnless("default", CLUSTER + "multi-data-center.self-data-center", twice);
    riskyIf(
        false,
        CLUSTER + "run-coordinated-shutdown-when-down",
        "A node that was removed from the cluster keeps running. Remove the setting");
    riskyIf(
        false,
        CLUSTER + "configuration-compatibility-check.enforce-on-join",
        "The node can join a mesh with another actormesh.cluster.name. Remove the setting");
  }

  private void clusterTools() {
    add(
        FIXED,
        CLUSTER + "sharding.distributed-data.majority-min-cap",
        "Pekko has one value for all entity types, and keyed services require 0. Raise"
            + " write-majority-plus and read-majority-plus in"
            + " pekko.cluster.sharding.coordinator-state instead");
    for (String key :
        List.of("role", "gossip-interval", "notify-subscribers-interval", "use-dispatcher")) {
      add(FIXED, DATA + key, SEPARATE_REPLICATOR);
    }
    honored(DEFAULT, DATA, "log-data-size-exceeding");
    add(RISKY, DATA + "name", SEPARATE_REPLICATOR, SHARED_REPLICATOR);
    add(
        RISKY,
        DATA + "durable.keys",
        SEPARATE_REPLICATOR,
        SHARED_REPLICATOR.and(
            system ->
                system.getStringList(DATA + "durable.keys").stream()
                    .anyMatch(PekkoRules::matchesMeshData)));
  }

  private static boolean matchesMeshData(String pattern) {
    return pattern.endsWith("*")
        && "actormesh-".startsWith(pattern.substring(0, pattern.length() - 1));
  }

  private void shutdown() {
    honored(DEFAULT, SHUTDOWN, "exit-jvm", "run-by-actor-system-terminate", "reason-overrides");
    honored(DEFAULT, SHUTDOWN, "phases.service-requests-done.timeout");
    honored(DEFAULT, SHUTDOWN, "phases.cluster-exiting.timeout");
    replaced(FIXED, SHUTDOWN + "phases.before-service-unbind.timeout", "actormesh.drain.patience");
    String hooks = "pekko.jvm-shutdown-hooks";
    add(
        RISKY,
        hooks,
        "While run-by-jvm-shutdown-hook is off, SIGTERM closes the cluster transport before the"
            + " drain, and the other nodes see a crash. Remove the setting",
        system ->
            system.getBoolean(hooks) && !system.getBoolean(SHUTDOWN + "run-by-jvm-shutdown-hook"));
  }

  private void discovery() {
    String mesh = "actormesh.discovery";
    replaced(UNUSED, BOOTSTRAP + "new-cluster-enabled", mesh + ".forms-new");
    replaced(UNUSED, BOOTSTRAP + "join-decider.class", mesh + ".forms-new");
    replaced(UNUSED, BOOTSTRAP + "contact-point.fallback-port", mesh + ".contact-port");
    replaced(UNUSED, BOOTSTRAP + "contact-point.filter-on-fallback-port", mesh + ".contact-port");
    replaced(UNUSED, LOOKUP + "discovery-method", mesh + ".method");
    replaced(UNUSED, LOOKUP + "service-name", mesh + ".name");
    replaced(UNUSED, LOOKUP + "service-namespace", mesh + ".name");
    replaced(UNUSED, LOOKUP + "effective-name", mesh + ".name");
    replaced(UNUSED, LOOKUP + "port-name", mesh + ".port-name");
    replaced(UNUSED, LOOKUP + "protocol", mesh + ".protocol");
    replaced(UNUSED, LOOKUP + "required-contact-point-nr", mesh + ".required-nodes");
    replaced(UNUSED, LOOKUP + "stable-margin", mesh + ".stable-margin");
    replaced(UNUSED, LOOKUP + "exponential-backoff-max", mesh + ".lookup-interval");
    String pods = "pekko.discovery.kubernetes-api.";
    replaced(FIXED, pods + "pod-label-selector", mesh + ".kubernetes.pod-label-selector");
    replaced(FIXED, pods + "pod-namespace", mesh + ".kubernetes.namespace");
    add(FIXED, pods + "use-raw-ip", "Nodes identify themselves by IP address. Remove the setting");
    replaced(FIXED, "pekko.io.dns.async-dns.nameservers", mesh + ".dns.nameservers");
    add(
        RISKY,
        "pekko.extensions",
        "Cluster Bootstrap can form a second cluster. Remove it, and set " + mesh + ".method",
        system -> system.getStringList("pekko.extensions").toString().contains("ClusterBootstrap"));
  }

  private void persistence() {
    honored(DEFAULT, "", "jdbc-journal.plugin-dispatcher", "jdbc-snapshot-store.plugin-dispatcher");
    honored(DEFAULT, "pekko.actor.deployment.", "\"/recoveryPermitter\".dispatcher");
    String advice =
        "This node stores state in the database of actormesh.state. Configure that section, or set"
            + " pekko.persistence.journal.plugin to keep the application's own plugins";
    for (String key :
        List.of(
            "pekko.persistence.journal.plugin",
            "pekko.persistence.snapshot-store.plugin",
            "pekko.persistence.state",
            "pekko-persistence-jdbc.shared-databases.slick",
            "jdbc-journal",
            "jdbc-snapshot-store",
            "jdbc-read-journal",
            "jdbc-durable-state-store")) {
      rules.add(new PekkoRule(key, FIXED, "actormesh.state", advice, system -> true));
    }
    rules.add(
        new PekkoRule(
            "jdbc-journal.slick.db.url",
            UNUSED,
            "actormesh.state.url",
            advice,
            system -> system.hasPath("pekko.persistence.state.actormesh")));
  }

  private void honored(Treatment treatment, String prefix, String... keys) {
    for (String key : keys) {
      add(treatment, prefix + key, "");
    }
  }

  private void replaced(Treatment treatment, String key, String equivalent) {
    rules.add(
        new PekkoRule(
            key, treatment, equivalent, "Set " + equivalent + " instead", system -> true));
  }

  private void riskyIf(boolean value, String key, String advice) {
    add(RISKY, key, advice, system -> system.getBoolean(key) == value);
  }

  private void riskyUnless(String value, String key, String advice) {
    add(RISKY, key, advice, system -> !system.getString(key).equals(value));
  }

  private void add(Treatment treatment, String key, String advice) {
    add(treatment, key, advice, system -> true);
  }

  private void add(Treatment treatment, String key, String advice, Predicate<Config> condition) {
    rules.add(new PekkoRule(key, treatment, "", advice, condition));
  }
}
