package io.actormesh.benchmarks.scale;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.runtime.access.AccessGate;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.Host;
import io.actormesh.runtime.host.dispatch.HostDispatchers;
import io.actormesh.runtime.host.instance.HostStreams;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkEnvironment;
import io.actormesh.runtime.link.LinkLoops;
import io.actormesh.runtime.link.LinkObserver;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkSettings;
import io.actormesh.runtime.link.MembershipGate;
import io.actormesh.runtime.link.NettyLinkTransport;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.stream.StreamRunner;
import io.actormesh.runtime.telemetry.HostObserver;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The single service host that stands in for all nodes of a {@link SimulatedMesh}, together with
 * the links to that host.
 */
final class Servers {

  private static final RandomGenerator RANDOM = () -> ThreadLocalRandom.current().nextLong();

  private final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "scale",
          ConfigFactory.parseString("pekko { actor.provider = local, loglevel = WARNING }")
              .withFallback(ConfigFactory.load()));

  private final ConfiguredPolicies policies = ConfiguredPolicies.load(ConfigFactory.load());
  private final LinkLoops loops = LinkLoops.start("scale", 0);
  private final StreamRunner streams = new StreamRunner(system, HostDispatchers.POOL);
  private final List<LinkPeer> peers = new ArrayList<>();
  private final NettyLinkTransport caller;
  private final Host host;

  /** Hosts the given number of services and listens on one port per link. */
  Servers(int links, int services) throws Exception {
    Ticker ticker = Ticker.system();
    host =
        new Host(
            system,
            ticker,
            policies,
            new HostDispatchers(system, ticker),
            HostObserver.none(),
            new HostStreams(streams, Duration.ofSeconds(1), Duration.ofSeconds(1)),
            Codecs::builtIn,
            AccessGate.OPEN,
            null);
    for (int service = 0; service < services; service++) {
      host.host(contract(service), Echo::create).toCompletableFuture().get();
    }
    for (int link = 0; link < links; link++) {
      LinkPeer self = new LinkPeer("server", "127.0.0.2:" + (link + 1), 1, "127.0.0.1", 0);
      int port = transport(self).boundPort();
      peers.add(new LinkPeer("server", self.nodeAddress(), 1, "127.0.0.1", port));
    }
    caller = transport(new LinkPeer("caller", "127.0.0.1:1", 1, "127.0.0.1", 0));
  }

  private NettyLinkTransport transport(LinkPeer self) {
    return NettyLinkTransport.start(
        LinkSettings.of("scale", () -> self, "127.0.0.1"),
        new LinkEnvironment(
            loops, Ticker.system(), RANDOM, (peer, before, now, reason) -> {}, LinkObserver.NONE),
        MembershipGate.allowAll(),
        host);
  }

  static ServiceContract<Echo.Command> contract(int service) {
    return ServiceContract.of("echo-" + service, Echo.Command.class);
  }

  List<LinkPeer> peers() {
    return peers;
  }

  Link link(LinkPeer peer) {
    return caller.to(peer);
  }

  ActorSystem<Void> system() {
    return system;
  }

  ConfiguredPolicies policies() {
    return policies;
  }

  StreamRunner streams() {
    return streams;
  }

  Host host() {
    return host;
  }

  Timers timers() {
    return Timers.of(system);
  }
}
