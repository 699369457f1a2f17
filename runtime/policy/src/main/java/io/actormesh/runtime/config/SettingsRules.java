package io.actormesh.runtime.config;

import io.actormesh.membership.cluster.SplitBrain;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.formation.settings.OutsiderMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;

/** Rejects settings that contradict each other or that the selected profile does not allow. */
final class SettingsRules {

  private final NodeSettings settings;
  private final StrictConfig root;

  private SettingsRules(NodeSettings settings, StrictConfig root) {
    this.settings = settings;
    this.root = root;
  }

  static void check(NodeSettings settings, StrictConfig root) {
    SettingsRules rules = new SettingsRules(settings, root);
    rules.checkHostIsNotWildcard();
    rules.checkNoUnderscoreInHosts();
    rules.checkPortConflicts();
    rules.checkLinkSettings();

    rules.checkArbiter();
    AdminRules.check(settings, root);
    rules.checkDocsRequireOpenApi();
    rules.checkSpanBatchSize();
    if (settings.profile() == NodeSettings.Profile.PROD) {
      rules.checkNoLoopbackInProd();
      rules.checkSeedsInProd();
    }
  }

  private void checkArbiter() {
    String key = "cluster.arbiter";
    if (!root.isValid(key)) {
      return;
    }
    if (!settings.cluster().hasArbiter()) {
      if (settings.cluster().discovery().outsider() == OutsiderMode.SUCCESSOR) {
        root.warn(
            "discovery.outsider",
            "the value successor has no effect without an arbiter",
            "Set actormesh.cluster.arbiter (MESH_ARBITER) to postgresql, or remove this setting");
      }
      return;
    }
    if (root.isValid("state.url") && !settings.state().url().startsWith("jdbc:postgresql:")) {
      root.reject(
          key,
          "the arbiter requires a PostgreSQL database in actormesh.state.url",
          "Set actormesh.state.url (MESH_STATE_URL), for example to jdbc:postgresql://db:5432/shop");
    }
    String strategy = "cluster.split-brain.strategy";
    if (root.isValid(strategy)
        && !settings.cluster().splitBrain().strategy().equals(SplitBrain.KEEP_MAJORITY)) {
      root.rejectEither(
          key,
          strategy,
          "the arbiter cannot be combined with the strategy "
              + settings.cluster().splitBrain().strategy(),
          "Remove one of the two settings");
    }
  }

  private void checkHostIsNotWildcard() {
    if (HostNames.isWildcard(settings.node().host())) {
      root.reject(
          "cluster.host",
          "other nodes cannot connect to the wildcard address " + settings.node().host(),
          "Set cluster.host (MESH_HOST) to this machine's address, and use cluster.bind-host for"
              + " the wildcard address");
    }
  }

  /**
   * Rejects host names that contain an underscore. Pekko addresses are URIs, and the host of a URI
   * cannot contain one.
   */
  private void checkNoUnderscoreInHosts() {
    String fix =
        "Use a host name with only letters, digits, '-' and '.' (in Docker Compose, add a network"
            + " alias), or use an IP address";
    if (settings.node().host().contains("_")) {
      root.reject("cluster.host", underscoreProblem(settings.node().host()), fix);
    }
    settings.cluster().seeds().stream()
        .map(HostPort::host)
        .filter(host -> host.contains("_"))
        .distinct()
        .forEach(host -> root.reject("discovery.seeds", underscoreProblem(host), fix));
  }

  private static String underscoreProblem(String host) {
    return "invalid host name " + host + ": underscores are not allowed in node addresses";
  }

  private void checkPortConflicts() {
    Map<String, HostPort> bound = new LinkedHashMap<>();
    reservePort(bound, "cluster.port", settings.node().bindHost(), settings.cluster().bindPort());
    reservePort(bound, "link.port", settings.node().bindHost(), settings.link().bindPort());
    reservePort(bound, "admin.port", settings.admin().bindHost(), settings.admin().port());
    if (settings.hasContactPort()) {
      int contact = settings.cluster().contactPort();
      reservePort(bound, "discovery.contact-port", settings.node().bindHost(), contact);
    }
    settings
        .ingress()
        .port()
        .ifPresent(port -> reservePort(bound, "ingress.port", settings.ingress().bindHost(), port));
    settings
        .ingress()
        .redirectPort()
        .ifPresent(
            port ->
                reservePort(
                    bound, "ingress.tls.redirect-port", settings.ingress().bindHost(), port));
  }

  private void reservePort(Map<String, HostPort> bound, String key, String host, int port) {
    HostPort address = new HostPort(host, port);
    bound.forEach(
        (other, reserved) -> {
          boolean ephemeral = port == 0;
          if (reserved.port() == port && !ephemeral && overlap(reserved.host(), host)) {
            root.rejectEither(
                key,
                other,
                "port " + port + " is assigned to both " + other + " and " + key,
                "Use a different port for each, or 0 to pick a free port");
          }
        });
    bound.put(key, address);
  }

  private static boolean overlap(String host, String other) {
    return host.equals(other) || HostNames.isWildcard(host) || HostNames.isWildcard(other);
  }

  private void checkLinkSettings() {
    NodeSettings.Link link = settings.link();
    if (root.isValid("link.dead-after", "link.silent-after")
        && link.deadAfter().filter(dead -> dead.compareTo(link.silentAfter()) < 0).isPresent()) {
      root.rejectEither(
          "link.dead-after",
          "link.silent-after",
          "dead-after must not be shorter than silent-after",
          "Set link.dead-after to at least " + UnitFormat.format(link.silentAfter()));
    }
    if (root.isValid("link.write-buffer.low", "link.write-buffer.high")
        && link.writeBufferLow() >= link.writeBufferHigh()) {
      root.rejectEither(
          "link.write-buffer.low",
          "link.write-buffer.high",
          "write-buffer.low must be smaller than write-buffer.high",
          "Set link.write-buffer.low to less than "
              + UnitFormat.formatBytes(link.writeBufferHigh()));
    }
  }

  private void checkDocsRequireOpenApi() {
    NodeSettings.IngressApi api = settings.ingress().api();
    if (root.isValid("ingress.openapi.enabled", "ingress.docs.enabled")
        && api.docs().orElse(false)
        && !api.enabled()) {
      root.rejectEither(
          "ingress.docs.enabled",
          "ingress.openapi.enabled",
          "the /docs page requires /openapi.json, which is disabled",
          "Set ingress.openapi.enabled = on, or ingress.docs.enabled = off");
    }
  }

  private void checkSpanBatchSize() {
    NodeSettings.Tracing tracing = settings.tracing();
    if (root.isValid("tracing.batch", "tracing.queue") && tracing.batch() > tracing.queue()) {
      root.rejectEither(
          "tracing.batch",
          "tracing.queue",
          "tracing.batch must not be larger than tracing.queue",
          "Set tracing.queue to at least " + tracing.batch());
    }
  }

  private void checkNoLoopbackInProd() {
    Map<String, String> hosts = new LinkedHashMap<>();
    hosts.put("cluster.host", settings.node().host());
    // A loopback host also replaces the bind host, so an error about the latter would mislead.
    if (!HostNames.isLoopback(settings.node().host())) {
      hosts.put("cluster.bind-host", settings.node().bindHost());
    }
    hosts.values().removeIf(Predicate.not(HostNames::isLoopback));
    hosts.forEach(
        (key, host) ->
            root.reject(
                key,
                "the prod profile does not allow a loopback address (" + host + ")",
                "Set actormesh."
                    + key
                    + (key.equals("cluster.host") ? " (MESH_HOST)" : "")
                    + " to an address that the other nodes can reach"));
  }

  private void checkSeedsInProd() {
    if (root.isValid("discovery.seeds", "cluster.arbiter")
        && !settings.cluster().hasArbiter()
        && settings.cluster().seeds().isEmpty()
        && !settings.cluster().usesLookup()) {
      root.reject(
          "discovery.seeds",
          "the prod profile requires seed nodes or a discovery method, so that the node does not"
              + " form a separate cluster by accident",
          "Set actormesh.discovery.seeds (MESH_SEEDS) to the host:port of the initial nodes, with"
              + " the same list on every node, or set actormesh.discovery.method to dns, consul or"
              + " kubernetes, or set actormesh.cluster.arbiter (MESH_ARBITER) to postgresql");
    }
    if (settings.cluster().seeds().stream().anyMatch(seed -> HostNames.isLoopback(seed.host()))) {
      root.reject(
          "discovery.seeds",
          "the prod profile does not allow a seed node with a loopback address",
          "Set actormesh.discovery.seeds (MESH_SEEDS) to addresses that every node can reach");
    }
  }
}
