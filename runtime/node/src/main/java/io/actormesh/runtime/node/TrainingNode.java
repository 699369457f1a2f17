package io.actormesh.runtime.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.config.SpringFiles;
import io.actormesh.runtime.state.StateStore;
import io.actormesh.runtime.warmup.EchoService;
import io.actormesh.runtime.warmup.EchoService.Echo;
import io.actormesh.runtime.warmup.EchoService.Echoed;
import io.actormesh.runtime.warmup.EchoService.Item;
import io.actormesh.runtime.warmup.WarmUp;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.TimeUnit;

/**
 * The isolated node of a training run. It is built from the libraries' defaults and receives
 * nothing from the application's builder, so no setting can make it contact another system.
 */
final class TrainingNode {

  private static final int CALLS = 1000;
  private static final int KEYS = 100;

  /** The overrides. Some repeat a default, because an application can have a reference.conf. */
  private static final String ISOLATION =
      """
      actormesh {
        training = off
        profile = dev
        warm-up = 0 s
        node { name = training, services = all, labels-file = "" }
        cluster { host = "127.0.0.1", port = 0, bind-host = "", bind-port = "", arbiter = none }
        cluster.tls.enabled = off
        link { port = 0, bind-port = "" }
        ingress { bind-host = "127.0.0.1", proxy = [], auth.jwt { jwks = none, issuer = none } }
        admin { port = 0, bind-host = "127.0.0.1" }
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
  @SuppressForbidden("a training run blocks the main thread")
  static void run() throws Exception {
    hideApplicationConfig();
    boolean ingress = OptionalModule.INGRESS.isPresent();
    MeshNodeBuilder builder = MeshNode.builder().environment(Map.of()).config(config(ingress));
    if (hasEmbeddedDatabase()) {
      builder.host(WarmUpEntity.storing(), Placement.keyed("name"));
    } else {
      builder.host(EchoService.CONTRACT, Placement.keyed("name"), key -> EchoService.create());
    }
    if (ingress) {
      builder.expose(EchoService.CONTRACT);
    }

    try (MeshNode node = builder.start()) {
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
      NodeParts parts = node.parts();
      WarmUp.train(parts.warmUp(), ingress ? () -> IngressStart.settings(parts.plan()) : null);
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

  private static Config config(boolean ingress) {
    Config config =
        ConfigFactory.parseString(ISOLATION)
            .withValue("actormesh.ingress.port", ConfigValueFactory.fromAnyRef(ingress ? "0" : ""))
            .withValue(SpringFiles.STARTER_KEY, ConfigValueFactory.fromAnyRef(true))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    for (String section : List.of("external", "remote-clusters", "services")) {
      String path = "actormesh." + section;
      config = config.withValue(path, config.getObject(path).withOnlyKey("default"));
    }
    return config;
  }

  private static boolean hasEmbeddedDatabase() {
    return ServiceLoader.load(StateStore.class).findFirst().isPresent()
        && TrainingNode.class.getClassLoader().getResource("org/h2/Driver.class") != null;
  }
}
