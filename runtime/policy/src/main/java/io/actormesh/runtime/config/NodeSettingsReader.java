package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import io.actormesh.membership.cluster.ClusterProfile;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.config.NodeSettings.PolicyStorage.Mode;
import io.actormesh.runtime.memory.DefaultLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@link NodeSettings} from the configuration. {@code reference.conf} documents each key. */
final class NodeSettingsReader {

  private static final Duration DEFAULT_WARM_UP = Duration.ofSeconds(3);

  private static final long KIB = 1024;
  private static final long MIB = 1024 * KIB;

  private final StrictConfig root;
  private final Map<String, String> environment;

  private final Config config;

  private NodeSettingsReader(StrictConfig root, Map<String, String> environment, Config config) {
    this.config = config;
    this.root = root;
    this.environment = environment;
  }

  /**
   * Reads the settings and validates all other keys under {@code actormesh}, except for policies.
   */
  static LoadedSettings read(Config config, Map<String, String> environment, Findings findings) {
    Config resolved = ClusterProfile.resolved(config);
    Config merged =
        ConsulTags.withLabels(
            LabelsFile.withLabels(
                Environment.applyOverrides(resolved, environment, findings), findings));
    StrictConfig root = StrictConfig.of(merged, "actormesh", findings);
    NodeSettings settings = new NodeSettingsReader(root, environment, merged).settings();
    FeatureSettings features = FeatureSettings.read(root);
    SettingsRules.check(settings, root);
    root.rejectUnknownKeys();
    return new LoadedSettings(settings, features, normalizedConfig(root, config, environment));
  }

  private static Config normalizedConfig(
      StrictConfig root, Config config, Map<String, String> environment) {
    Config parsed = root.parsedValues().atKey("actormesh");
    // Environment variables may contain secrets, which must not end up in the actor system's
    // configuration.
    for (String variable : environment.keySet()) {
      String key = Environment.KEYS.get(variable);
      parsed = key == null ? parsed : parsed.withoutPath(key);
    }
    return parsed.withFallback(config);
  }

  private NodeSettings settings() {
    root.delegate("services");
    root.delegate("groups"); // The policy reader handles services and groups.
    root.delegate("dispatchers"); // Pekko reads this section.
    var unused = root.flag("training"); // Only an invalid value or "off" reaches a node.
    StrictConfig cluster = root.section("cluster");

    NodeSettings.Profile profile = root.choice("profile", NodeSettings.Profile.class);
    String host = cluster.string("host", TextRule.HOST);
    boolean secured = profile == NodeSettings.Profile.PROD || !HostNames.isLoopback(host);
    String bindHost = cluster.optionalString("bind-host", TextRule.HOST).orElse(host);
    NodeSettings.Node node = node(root.section("node"), host, bindHost, secured);
    NodeSettings.Cluster clusterSettings =
        MembershipReader.read(cluster, root.section("discovery"), node.host());

    CertificateKeys certificates = CertificateKeys.of(root.section("ingress").section("tls"));
    return new NodeSettings(
        profile,
        secured,
        warmUp(profile),
        node,
        clusterSettings,
        link(root.section("link")),
        ingress(root.section("ingress"), bindHost, secured, certificates),
        AdminKeys.read(root.section("admin"), node.bindHost(), profile, secured, certificates),
        policies(root.section("policies"), clusterSettings, node, profile),
        drain(root.section("drain")),
        telemetry(root.section("telemetry")),
        ObservabilityKeys.tracing(root.section("tracing")),
        ClusterTlsKeys.read(cluster, host, remoteAddress(host, clusterSettings)),
        StateKeys.read(root.section("state"), profile, node, clusterSettings),
        ConsulReader.read(root.section("consul")));
  }

  private Duration warmUp(NodeSettings.Profile profile) {
    if (root.isBlank("warm-up")) {
      return profile == NodeSettings.Profile.PROD ? DEFAULT_WARM_UP : Duration.ZERO;
    }
    return root.duration("warm-up", Duration.ZERO, seconds(60));
  }

  private static NodeSettings.PolicyStorage policies(
      StrictConfig policies,
      NodeSettings.Cluster cluster,
      NodeSettings.Node node,
      NodeSettings.Profile profile) {
    Optional<String> configured = policies.optionalString("directory", TextRule.PATH);
    Mode mode =
        switch (configured.orElse("")) {
          case "auto" -> Mode.AUTO;
          case "none" -> Mode.NONE;
          default -> Mode.EXPLICIT;
        };
    return new NodeSettings.PolicyStorage(
        mode,
        switch (mode) {
          case AUTO -> defaultDirectory(cluster, node, profile);
          case EXPLICIT -> configured.map(Path::of);
          case NONE -> Optional.empty();
        },
        policies.duration("tell-after", Duration.ofSeconds(1), Duration.ofHours(1)));
  }

  /**
   * Returns the default directory of the policies and the member list. There is one only in the
   * {@code prod} profile, and only if the node has a name or a fixed port. The directory is named
   * after the node, so a node with neither could not find it after a restart.
   */
  private static Optional<Path> defaultDirectory(
      NodeSettings.Cluster cluster, NodeSettings.Node node, NodeSettings.Profile profile) {
    boolean hasStableName = node.name().isPresent() || cluster.port() != 0;
    return profile == NodeSettings.Profile.PROD && hasStableName
        ? Optional.of(
            Path.of(
                "actormesh-policies", cluster.name(), NodeSettings.directoryName(node, cluster)))
        : Optional.empty();
  }

  private static NodeSettings.Node node(
      StrictConfig node, String host, String bindHost, boolean secured) {
    // LabelsFile has already merged the file's labels into the configuration, so the key is only
    // validated here.
    node.optionalString("labels-file", TextRule.PATH);
    return new NodeSettings.Node(
        node.optionalString("name", TextRule.LINE),
        host,
        // A node that advertises a loopback address has no remote peers, so it binds only loopback.
        HostNames.isLoopback(host) && !HostNames.isLoopback(bindHost) ? host : bindHost,
        node.optionalString("zone", TextRule.NAME).orElse(""),
        node.string("version", TextRule.VERSION),
        node.stringMap("labels", TextRule.LABEL, TextRule.LABEL_VALUE),
        services(node),
        hosted(node.section("hosted")),
        node.choice(
            "faults",
            Map.of(
                "auto", !secured,
                "on", true,
                "off", false,
                "true", true,
                "false", false)));
  }

  private static Map<String, NodeSettings.Hosted> hosted(StrictConfig byName) {
    Map<String, NodeSettings.Hosted> hosted = new TreeMap<>();
    for (String service : byName.names()) {
      StrictConfig section = byName.section(service);
      section.declare("weight");
      hosted.put(
          service,
          new NodeSettings.Hosted(
              section.has("weight")
                  ? OptionalInt.of(section.integer("weight", 0, 100))
                  : OptionalInt.empty(),
              section.stringMap("labels", TextRule.LABEL, TextRule.LABEL_VALUE)));
    }
    return hosted;
  }

  private static NodeSettings.Services services(StrictConfig node) {
    List<String> names = node.stringList("services", TextRule.NAME);
    if (names.equals(List.of("all"))) {
      return new NodeSettings.Services(true, Set.of());
    }
    return new NodeSettings.Services(
        false, names.equals(List.of("none")) ? Set.of() : Set.copyOf(names));
  }

  private static NodeSettings.Link link(StrictConfig link) {
    int port = link.port("port");
    return new NodeSettings.Link(
        port,
        link.portOr("bind-port", port),
        link.integer("connections", 1, 16),
        link.integer("loops", 0, 1024),
        link.duration("connect-timeout", millis(10), seconds(60)),
        link.duration("silent-after", millis(251), seconds(60)),
        link.isBlank("dead-after")
            ? Optional.empty()
            : Optional.of(link.duration("dead-after", millis(100), seconds(600))),
        link.integerOrAuto("credit.calls", 1_000_000, DefaultLimits.JVM.creditCalls()),
        link.bytesOrAuto("credit.bytes", 64 * KIB, 4096 * MIB, DefaultLimits.JVM.callBytes()),
        (int) link.bytes("write-buffer.low", 1 * KIB, 256 * MIB),
        (int) link.bytes("write-buffer.high", 1 * KIB, 256 * MIB),
        link.bytes("max-unsent-replies", 64 * KIB, 4096 * MIB),
        link.bytes("max-reassembly", 8 * MIB, 4096 * MIB),
        new NodeSettings.LinkStream(
            link.integer("stream.window-elements", 1, 65_536),
            (int) link.bytes("stream.window-bytes", 1 * KIB, 1024 * MIB),
            link.duration("stream.subscribe-timeout", millis(10), seconds(3600)),
            link.integerOrAuto("stream.max-open", 1_000_000, DefaultLimits.AUTO)));
  }

  private static Set<String> baggage(StrictConfig ingress) {
    return ingress.stringList("baggage", TextRule.HEADER).stream()
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toUnmodifiableSet());
  }

  private NodeSettings.Ingress ingress(
      StrictConfig ingress, String nodeBindHost, boolean secured, CertificateKeys certificates) {
    IngressSecurity security = IngressSecurityReader.read(ingress, environment, secured, config);
    return new NodeSettings.Ingress(
        optionalPort(ingress),
        ingress.optionalString("bind-host", TextRule.HOST).orElse(nodeBindHost),
        ingress.bytes("max-body", 1 * KIB, 64 * MIB),
        ingress.duration("head-timeout", millis(100), seconds(3600)),
        ingress.duration("body-timeout", millis(10), seconds(3600)),
        ingress.duration("max-deadline", millis(10), seconds(3600)),
        ingress.flag("accept-priority"),
        baggage(ingress),
        ingress.flag("http2"),
        ingress.integerOrAuto("max-in-flight", 1_000_000, DefaultLimits.AUTO),
        ingress.integer("max-connections", 1, 1_000_000),
        ingress.bytes("min-read-rate", 1 * KIB, 1024 * MIB),
        ingress.isBlank("request-timeout")
            ? Optional.empty()
            : Optional.of(ingress.duration("request-timeout", millis(10), seconds(86_400))),
        ingress.duration("idle-timeout", millis(100), seconds(86_400)),
        ObservabilityKeys.accessLog(ingress.section("access-log")),
        ingressStream(ingress.section("stream")),
        security,
        ingressApi(ingress.section("openapi"), ingress.section("docs")),
        certificates.ingress(),
        HttpOptions.read(ingress, secured),
        ProxyRouteReader.read(ingress, root.section("external").names(), security.cors()),
        certificates.additional(ingress.section("tls")),
        certificates.redirectPort(ingress.section("tls")));
  }

  private static NodeSettings.IngressApi ingressApi(StrictConfig openapi, StrictConfig docs) {
    return new NodeSettings.IngressApi(
        openapi.flag("enabled"),
        openapi.optionalString("title", TextRule.LINE),
        openapi.string("server", TextRule.SERVER),
        docs.isBlank("enabled") ? Optional.empty() : Optional.of(docs.flag("enabled")));
  }

  private static NodeSettings.IngressStream ingressStream(StrictConfig stream) {
    return new NodeSettings.IngressStream(
        stream.integerOrAuto("max-open", 1_000_000, DefaultLimits.AUTO),
        stream.duration("heartbeat", millis(100), seconds(600)),
        stream.duration("retry", millis(1), seconds(3600)),
        (int) stream.bytes("max-element", 1 * KIB, 64 * MIB),
        stream.durationOr("write-timeout", millis(100), seconds(86_400), "auto", Duration.ZERO),
        stream.section("websocket").duration("ping-interval", millis(100), seconds(600)));
  }

  private static NodeSettings.Drain drain(StrictConfig drain) {
    return new NodeSettings.Drain(
        drain.duration("quiet-period", Duration.ZERO, seconds(60)),
        drain.duration("patience", Duration.ZERO, seconds(3600)),
        drain.duration("stream-patience", Duration.ZERO, seconds(3600)),
        drain.duration("grace-period", seconds(1), seconds(7200)));
  }

  private static NodeSettings.Telemetry telemetry(StrictConfig telemetry) {
    return new NodeSettings.Telemetry(telemetry.integer("max-edges", 1, 1_000_000));
  }

  /** Returns the first address of this node or of a seed node that is not a loopback address. */
  private static Optional<String> remoteAddress(String host, NodeSettings.Cluster cluster) {
    return Stream.concat(Stream.of(host), cluster.seeds().stream().map(HostPort::host))
        .filter(address -> !HostNames.isLoopback(address) && !HostNames.isWildcard(address))
        .findFirst();
  }

  private static OptionalInt optionalPort(StrictConfig ingress) {
    return ingress.isBlank("port") ? OptionalInt.empty() : OptionalInt.of(ingress.port("port"));
  }

  private static Duration seconds(long seconds) {
    return Duration.ofSeconds(seconds);
  }

  private static Duration millis(long millis) {
    return Duration.ofMillis(millis);
  }
}
