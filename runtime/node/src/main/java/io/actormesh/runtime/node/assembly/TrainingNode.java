package io.actormesh.runtime.node.assembly;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.config.SpringFiles;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.hosting.WarmUpEntity;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.port.IngressStart;
import io.actormesh.runtime.node.process.OptionalModule;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.warmup.EchoService;
import io.actormesh.runtime.warmup.EchoService.Echo;
import io.actormesh.runtime.warmup.EchoService.Echoed;
import io.actormesh.runtime.warmup.EchoService.Item;
import io.actormesh.runtime.warmup.WarmUp;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/**
 * The isolated node of a training run. It is built from the libraries' defaults and receives
 * nothing from the application's builder, so no setting can make it contact another system.
 */
final class TrainingNode {

  private static final boolean HAS_INGRESS = OptionalModule.INGRESS.isPresent();
  private static final int CALLS = 1000;
  private static final int KEYS = 100;
  private static final int PROBES = 10;
  private static final int PROXIED_REQUESTS = 500;

  /** The overrides. Some repeat a default, because an application can have a reference.conf. */
  private static final String ISOLATION =
      """
      actormesh {
        training = off
        profile = dev
        warm-up = 0 s
        node { name = training, services = all, labels-file = "" }
        cluster { host = "127.0.0.1", port = 0, bind-host = "", bind-port = "", arbiter = none }
        cluster { secret-file = none, encrypted-network = off, tls.enabled = off }
        link { port = 0, bind-port = "" }
        ingress { bind-host = "127.0.0.1", auth.jwt { jwks = none, issuer = none } }
        admin { port = 0, bind-host = "127.0.0.1", tls = on }
        discovery { method = self, seeds = [] }
        consul.publish = off
        tracing.enabled = off
        policies.directory = ""
        drain.quiet-period = 100 ms
        state { url = "jdbc:h2:mem:training;DB_CLOSE_DELAY=-1", user = "", password = "", password-file = "" }
      }
      pekko.coordinated-shutdown { exit-jvm = off, run-by-jvm-shutdown-hook = off }
      """;

  private TrainingNode() {}

  /** Starts the node, sends a fixed number of requests through it, and drains it. */
  static void run() throws Exception {
    hideApplicationConfig();
    try (TrainingHttp http = new TrainingHttp();
        MeshNode node = start(config(http.upstreamAddress()))) {
      callService(node);
      sendHttpRequests(node);
      NodeParts parts = StartedNode.of(node).parts();
      WarmUp.train(parts.warmUp(), HAS_INGRESS ? () -> IngressStart.settings(parts.plan()) : null);
    }
  }

  private static MeshNode start(Config config) {
    MeshNodeBuilder builder = MeshNode.builder().environment(Map.of()).config(config);
    if (hasEmbeddedDatabase()) {
      builder.host(WarmUpEntity.storing(), Placement.keyed("name"));
    } else {
      builder.host(EchoService.CONTRACT, Placement.keyed("name"), key -> EchoService.create());
    }
    if (HAS_INGRESS) {
      builder.expose(EchoService.CONTRACT);
    }
    return builder.start();
  }

  @SuppressForbidden("a training run blocks the main thread")
  private static void callService(MeshNode node) throws Exception {
    var client = node.client(EchoService.CONTRACT).asService();
    List<Item> items = List.of(new Item("one", 1, 0.5));
    for (int call = 0; call < CALLS; call++) {
      String key = "training-" + call % KEYS;
      var unused =
          client
              .<Echoed>ask(replyTo -> new Echo(key, items, replyTo))
              .toCompletableFuture()
              .get(1, TimeUnit.MINUTES);
    }
  }

  private static void sendHttpRequests(MeshNode node) throws IOException {
    SocketFactory tls =
        StartedNode.of(node)
            .parts()
            .tls()
            .orElseThrow()
            .credentials()
            .current()
            .context()
            .getSocketFactory();
    for (int i = 0; i < PROBES && OptionalModule.ADMIN.isPresent(); i++) {
      for (String path : List.of("/health/startup", "/health/live", "/metrics")) {
        TrainingHttp.get(tls, node.adminPort(), path);
      }
    }
    for (int i = 0; i < PROXIED_REQUESTS && HAS_INGRESS; i++) {
      TrainingHttp.get(SocketFactory.getDefault(), node.httpPort().orElseThrow(), "/proxy/" + i);
    }
  }

  /** Prevents libraries from loading application.conf, whose substitutions may be unresolvable. */
  @SuppressForbidden("the JVM exits after the training run")
  private static void hideApplicationConfig() {
    System.clearProperty("config.file");
    System.clearProperty("config.url");
    System.setProperty("config.resource", "reference.conf");
    ConfigFactory.invalidateCaches();
  }

  private static Config config(String upstream) {
    Config config =
        ConfigFactory.parseString(ISOLATION)
            .withValue(
                "actormesh.ingress.port", ConfigValueFactory.fromAnyRef(HAS_INGRESS ? "0" : ""))
            .withValue(SpringFiles.STARTER_KEY, ConfigValueFactory.fromAnyRef(true))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    for (String section : List.of("external", "remote-clusters", "services")) {
      String path = "actormesh." + section;
      config = config.withValue(path, config.getObject(path).withOnlyKey("default"));
    }

    Map<String, Object> route = Map.of("prefix", "/proxy", "service", "upstream");
    return ConfigFactory.parseMap(
            Map.of(
                "actormesh.cluster.secret",
                UUID.randomUUID() + "-" + UUID.randomUUID(),
                "actormesh.external.upstream.endpoints",
                List.of(Map.of("address", upstream)),
                "actormesh.ingress.proxy",
                HAS_INGRESS ? List.of(route) : List.of()))
        .withFallback(config);
  }

  private static boolean hasEmbeddedDatabase() {
    return ServiceLoader.load(StateStore.class).findFirst().isPresent()
        && TrainingNode.class.getClassLoader().getResource("org/h2/Driver.class") != null;
  }
}
