package io.actormesh.runtime.client.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.cluster.ClusterConfig;
import io.actormesh.membership.cluster.ClusterSettings;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.membership.registry.PeerActors;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.CallerEvidence;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.cluster.RouteSettings;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.router.resilience.SuspectId;
import io.actormesh.runtime.client.evidence.EvidenceExchange.Report;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class EvidenceExchangeTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final ActorTestKit caller = node();
  private final ActorTestKit peer = node();

  private static ActorTestKit node() {
    return ActorTestKit.create(
        "mesh", ClusterConfig.of(ClusterSettings.forTests()).withFallback(ConfigFactory.load()));
  }

  private static NodeEntry entry(NodeId id) {
    return NodeEntry.starting(
        new NodeDescriptor(id, id.address(), "", "", Map.of(), "127.0.0.1", 1, 0, 0));
  }

  @AfterEach
  void stop() {
    caller.shutdownTestKit();
    peer.shutdownTestKit();
  }

  @Test
  void starvedNodeReportsASuspectOnlyOnceItHasRecovered() {
    NodeId self = Membership.nodeId(caller.system());
    NodeId other = Membership.nodeId(peer.system());
    RegistrySnapshot members =
        RegistrySnapshot.of(
            0, self, Map.of(self, entry(self), other, entry(other)), Set.of(), Set.of());
    EndpointDirectory directory =
        new EndpointDirectory(
            members,
            new Balancers(new SplittableRandom(1)),
            service -> new OutlierDetector(new SplittableRandom(2), EjectionListener.NONE),
            service -> RouteSettings.DEFAULTS,
            System::nanoTime);
    directory.health(other).mark(Contact.SILENT);
    List<Report> received = new CopyOnWriteArrayList<>();
    var unused = PeerActors.<Report>serve(peer.system(), "actormesh-evidence", received::add);
    AtomicBoolean starved = new AtomicBoolean(true);
    AtomicInteger checks = new AtomicInteger();

    EvidenceExchange.start(
            caller.system(),
            () -> members,
            new CallerEvidence(directory),
            () -> checks.incrementAndGet() > 0 && starved.get(),
            System::nanoTime)
        .run();

    await().atMost(TIMEOUT).until(() -> checks.get() >= 3);
    assertThat(received).isEmpty();
    starved.set(false);
    await().atMost(TIMEOUT).until(() -> !received.isEmpty());
    assertThat(received.get(0).suspected())
        .containsExactly(SuspectId.node(other.address(), other.incarnation()));
  }
}
