package io.actormesh.it.durable;

import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.fixtures.CartLoad;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.database.PostgresDatabase;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import java.time.Duration;
import java.util.Map;

/** The nodes of a mesh that stores the carts of {@link CartNode} in PostgreSQL. */
final class CartNodes {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private CartNodes() {}

  static JvmNodeBuilder node(JvmMesh mesh, String name, PostgresDatabase database) {
    return mesh.node(name)
        .jvm("-Dactormesh.drain.quiet-period=100ms")
        .env("MESH_STATE_URL", database.url())
        .env("MESH_STATE_USER", "shop")
        .env("MESH_HTTP_PORT", "");
  }

  /** Starts a node in the test's JVM that hosts nothing, and only sends calls. */
  static MeshNode driver(JvmMesh mesh) {
    return CartNode.builder()
        .config(
            ConfigFactory.parseString(
                """
                actormesh.services.cart { deadline = 60 s, throttle { moving-calls = 100000, caller-in-flight = 100000 } }
                pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                """))
        .environment(
            Map.of(
                "MESH_NODE", "driver",
                "MESH_PORT", "0",
                "MESH_HTTP_PORT", "",
                "MESH_ADMIN_PORT", "0",
                "MESH_SERVICES", "none",
                "MESH_SEEDS", mesh.seeds()))
        .start();
  }

  /** Waits until every cart has acknowledged a call that started after the given time. */
  static void awaitAllCartsServed(CartLoad load, long since) {
    await().atMost(TIMEOUT).until(() -> load.minSuccessesSince(since) > 0);
  }
}
