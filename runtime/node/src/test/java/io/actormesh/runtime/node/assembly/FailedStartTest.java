package io.actormesh.runtime.node.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.Greeter;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.warmup.WarmUp;
import io.actormesh.test.LiveThreads;
import io.actormesh.test.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.apache.pekko.actor.Props;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class FailedStartTest {

  private static final Config SETTINGS =
      ConfigFactory.parseString(
          """
          actormesh {
            cluster.profile = fast
            ingress.access-log.enabled = on
            drain.quiet-period = 0 s
            warm-up = 50 ms
          }
          """);

  private static final List<String> STEPS = new CopyOnWriteArrayList<>();
  private static List<Integer> ports = List.of();
  private static Set<Thread> earlierThreads = Set.of();
  private static volatile Thread interrupted = Thread.currentThread();

  /** Starts a node successfully to record the names of all startup steps. */
  @BeforeAll
  static void startOnce() throws Exception {
    earlierThreads = Thread.getAllStackTraces().keySet();
    ports = Stream.generate(UnusedPorts::next).limit(4).toList();
    MeshNode node = NodeBuilder.of(node()).observer(STEPS::add).start();
    assertThat(node.ready()).isTrue();
    node.drain().toCompletableFuture().get(30, TimeUnit.SECONDS);
    assertNoLeaks();
  }

  /** Waits for the threads only once, because idle pool threads take a second to end. */
  @Tag("full")
  @Test
  void failureOfAnyStepLeaksNoThreadsOrPorts() {
    Map<Thread, String> stepsByThread = new HashMap<>();
    for (String step : STEPS) {
      assertStartFailsAt(step, SETTINGS);
      await(step).untilAsserted(() -> assertThat(ports).allMatch(UnusedPorts::isFree));
      threads().forEach(thread -> stepsByThread.putIfAbsent(thread, step));
    }
    await()
        .untilAsserted(
            () ->
                assertThat(threads())
                    .map(thread -> thread.getName() + " of the step " + stepsByThread.get(thread))
                    .isEmpty());
  }

  @Tag("full")
  @ParameterizedTest
  @ValueSource(strings = {"join the mesh", "load the cluster-wide policies", "warm up"})
  void failedStartEndsRunningWarmUp(String step) {
    assertStartFailsAt(
        step, ConfigFactory.parseString("actormesh.warm-up = 1 m").withFallback(SETTINGS));
    // A warm-up that waits for the terminated actor system gives up after 10 s, so the default
    // timeout would hide it.
    await().atMost(5, TimeUnit.SECONDS).until(() -> !isWarmingUp());
    assertNoLeaks();
  }

  @Test
  void interruptWhileTheActorSystemStartsLeaksNoThreadsOrPorts() {
    interrupted = Thread.currentThread();
    Config interrupting =
        ConfigFactory.parseMap(Map.of("pekko.extensions", List.of(Interrupting.class.getName())));

    assertThatThrownBy(node().config(interrupting.withFallback(SETTINGS))::start)
        .isInstanceOf(StartException.class);

    assertThat(Thread.interrupted()).isTrue();
    assertNoLeaks();
  }

  /** An extension that interrupts the caller of {@code start} while Pekko creates the system. */
  public static final class Interrupting extends AbstractExtensionId<Extension> {
    @Override
    public Extension createExtension(ExtendedActorSystem system) {
      interrupted.interrupt();
      system.systemActorOf(Props.empty(), "interrupted").tell("", ActorRef.noSender());
      return new Extension() {};
    }
  }

  private static boolean isWarmingUp() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .anyMatch(frame -> frame.getClassName().equals(WarmUp.class.getName()));
  }

  private static void assertStartFailsAt(String step, Config settings) {
    MeshNodeBuilder node =
        NodeBuilder.of(node().config(settings))
            .observer(
                current -> {
                  if (current.equals(step)) {
                    throw new NoSuchFieldError("LOST");
                  }
                });
    assertThatThrownBy(node::start, "a failure of the step %s", step)
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("Node failing failed to start", "NoSuchFieldError: LOST");
  }

  @Test
  void portInUseIsReportedAndOtherPortsAreReleased() throws IOException {
    for (int port : ports) {
      try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThatThrownBy(node()::start)
            .isInstanceOf(StartException.class)
            .hasMessageContainingAll(Integer.toString(other.getLocalPort()), "Set a port to 0");
      }
    }
    assertNoLeaks();
  }

  @Tag("full")
  @Test
  void failingServiceFactoryFailsStartWithoutExitingJvm() {
    MeshNodeBuilder node =
        node()
            .host(
                ServiceContract.of("broken", Greeter.Command.class),
                () -> {
                  throw new NoClassDefFoundError("com/acme/Database");
                });
    assertThatThrownBy(node::start)
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("Failed to host service broken", "com/acme/Database");
    assertNoLeaks();
  }

  @Tag("full")
  @Test
  void reassemblyLimitBelowAMaxPayloadIsReportedWithBothSettings() {
    Config limits =
        ConfigFactory.parseString(
            "actormesh { link.max-reassembly = 8 MiB, services.default.max-payload = 9 MiB }");

    assertThatThrownBy(node().config(limits.withFallback(SETTINGS))::start)
        .hasMessageContainingAll("actormesh.link.max-reassembly", "max-payload, 9437184 bytes");
  }

  @Tag("full")
  @Test
  void recordedStepsCoverWholeStartUp() {
    assertThat(STEPS)
        .contains("actor system", "access log", "warm-up", "join the mesh", "open the HTTP port");
  }

  private static MeshNodeBuilder node() {
    return MeshNode.builder()
        .config(SETTINGS)
        .environment(
            Map.of(
                "MESH_NODE", "failing",
                "MESH_PORT", port(0),
                "MESH_LINK_PORT", port(1),
                "MESH_HTTP_PORT", port(2),
                "MESH_ADMIN_PORT", port(3)))
        .host(Greeter.CONTRACT, Greeter::create)
        .expose(Greeter.CONTRACT);
  }

  private static String port(int index) {
    return Integer.toString(ports.get(index));
  }

  private static void assertNoLeaks() {
    await().untilAsserted(() -> assertThat(threads()).isEmpty());
    assertThat(ports).allMatch(UnusedPorts::isFree);
  }

  /** Returns the live node threads that this class has started. */
  private static List<Thread> threads() {
    return LiveThreads.except(earlierThreads)
        .filter(thread -> thread.getName().matches("(failing|actormesh)-.*"))
        .toList();
  }
}
