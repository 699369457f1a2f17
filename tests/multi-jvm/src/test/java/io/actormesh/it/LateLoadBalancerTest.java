package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests a rolling update as configured by the manifests, in which a new node starts before each old
 * node leaves. The load balancer keeps sending connections to a node for 10 seconds after the node
 * has received SIGTERM.
 */
@JvmMeshTest(value = TallyNode.class, seeds = 3)
@Tag("full")
@StartsJvms
class LateLoadBalancerTest {

  private static final Duration BALANCER_DELAY = Duration.ofSeconds(10);
  private static final int CLIENTS = 4;
  private static final Duration PAUSE = Duration.ofMillis(50);

  /** The timeout for a JVM to start, which allows for a busy machine. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private final List<JvmNode> balanced = new CopyOnWriteArrayList<>();
  private final AtomicInteger ids = new AtomicInteger();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private volatile boolean stopped;

  @Test
  void noConnectionFailsWhileOnePodIsReplaced(JvmMesh mesh) throws Exception {
    replace(mesh, mesh.start(List.of(pod(mesh, "a"))));
  }

  @Tag("soak")
  @Test
  @Timeout(value = 40, unit = TimeUnit.MINUTES)
  void noConnectionFailsWithDrainSettingsOfManifests(JvmMesh mesh) throws Exception {
    replace(mesh, mesh.start(List.of(pod(mesh, "a"), pod(mesh, "b"), pod(mesh, "c"))));
  }

  private void replace(JvmMesh mesh, List<JvmNode> old) throws Exception {
    balanced.addAll(old);
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    for (int i = 0; i < CLIENTS; i++) {
      clients.execute(this::call);
    }
    List<Double> drains = new ArrayList<>();
    for (JvmNode leaving : old) {
      JvmNode next = pod(mesh, leaving.name() + "-new").launch();
      next.awaitReady(START_TIMEOUT);
      balanced.add(next);
      long sigtermNanos = System.nanoTime();
      leaving.sigterm();
      await()
          .atMost(BALANCER_DELAY.multipliedBy(2))
          .until(() -> System.nanoTime() - sigtermNanos > BALANCER_DELAY.toNanos());
      balanced.remove(leaving);
      assertThat(leaving.awaitEnd(Duration.ofSeconds(60))).isEqualTo(143);
      drains.add(Math.round((System.nanoTime() - sigtermNanos) / 1e8) / 10.0);
    }
    stopped = true;
    clients.shutdown();
    assertThat(clients.awaitTermination(30, TimeUnit.SECONDS)).isTrue();

    System.out.printf(
        Locale.ROOT,
        "RESULT load balancer %d s late: %d connections, %d failed; drains took %s s%n",
        BALANCER_DELAY.toSeconds(),
        ids.get(),
        failures.size(),
        drains);
    assertThat(failures).isEmpty();
  }

  /** Sends requests to the nodes in round-robin order, with a new connection for each request. */
  private void call() {
    while (!stopped) {
      int id = ids.incrementAndGet();
      List<JvmNode> nodes = List.copyOf(balanced);
      JvmNode node = nodes.get(id % nodes.size());
      LockSupport.parkNanos(PAUSE.toNanos());
      try {
        Http.Response response = Http.post(node.uri("/ledger/enter"), "{\"id\":" + id + "}");
        if (response.status() != 200) {
          failures.add(node + ": " + response);
        }
      } catch (IOException e) {
        failures.add(node + ": " + e);
      }
    }
  }

  private static JvmNodeBuilder pod(JvmMesh mesh, String name) throws IOException {
    String text = Manifests.read().only(ConfigMap.class).getData().get("application.conf");
    Config drain = ConfigFactory.parseString(text).getConfig("actormesh.drain");
    JvmNodeBuilder pod = mesh.node(name);
    drain
        .entrySet()
        .forEach(
            entry ->
                pod.jvm(
                    "-Dactormesh.drain."
                        + entry.getKey()
                        + "="
                        + entry.getValue().unwrapped().toString().replace(" ", "")));
    return pod;
  }
}
