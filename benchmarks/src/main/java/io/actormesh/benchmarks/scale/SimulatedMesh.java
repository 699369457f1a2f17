package io.actormesh.benchmarks.scale;

import static java.util.Objects.requireNonNull;

import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.membership.InstanceEntry;
import io.actormesh.membership.InstanceState;
import io.actormesh.membership.NodeDescriptor;
import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.NodeState;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceEntry;
import io.actormesh.router.Endpoint;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.cluster.EndpointDirectory;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.router.resilience.OutlierDetector;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.client.ClientEnvironment;
import io.actormesh.runtime.client.ClientStreams;
import io.actormesh.runtime.client.Clients;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.client.layer.CallLayers;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.tap.CallTap;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.TelemetrySettings;
import io.actormesh.throttle.quota.QuotaNode;
import io.netty.buffer.PooledByteBufAllocator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;

/**
 * A caller whose registry lists a given number of simulated nodes, endpoints and services. A real
 * host in this process serves all calls over a small number of links.
 */
final class SimulatedMesh {

  private static final NodeId CALLER = new NodeId("127.0.0.1:1", 1);
  private static final RandomGenerator RANDOM = () -> ThreadLocalRandom.current().nextLong();

  private final List<ServiceClient<Echo.Command>> clients = new ArrayList<>();
  private final AtomicInteger next = new AtomicInteger();

  /**
   * Creates a mesh in which every node has one instance of every service.
   *
   * @param servers the host and the links that serve the calls
   * @param nodes the number of nodes other than the caller; nodes share links if there are fewer
   *     links than nodes
   * @param services the number of services, which are called in round-robin order
   */
  SimulatedMesh(Servers servers, int links, int nodes, int services) {
    Ticker ticker = Ticker.system();
    List<LinkPeer> peers = servers.peers().subList(0, links);
    Map<NodeId, LinkPeer> peersByNode = new HashMap<>();
    EndpointDirectory endpoints =
        new EndpointDirectory(
            registry(peers, nodes, services, peersByNode),
            new Balancers(RANDOM),
            service -> new OutlierDetector(RANDOM, EjectionListener.NONE),
            service -> servers.policies().of(service).current().route(servers.policies().groups()),
            ticker::nowNanos);
    Clients clientFactory =
        CallLayers.clients(
            new ClientEnvironment(
                new ClientEnvironment.Node(
                    "caller", servers.timers(), RANDOM, false, group -> false),
                new ClientEnvironment.Routing(
                    endpoints::route,
                    endpoint -> link(servers, peersByNode, endpoint),
                    servers.policies(),
                    new QuotaNode(CALLER.address(), ticker.nowNanos())),
                new ClientEnvironment.Encoding(
                    Codecs::named,
                    PooledByteBufAllocator.DEFAULT,
                    new ClientStreams(
                        servers.streams(), PooledByteBufAllocator.DEFAULT, Duration.ofSeconds(1)),
                    servers.system().ignoreRef()),
                new ClientEnvironment.Futures(() -> ForkJoinPool.commonPool(), Runnable::run, 1),
                new ClientEnvironment.Observation(
                    new CallMetrics(ticker, TelemetrySettings.DEFAULTS),
                    ReplyRef::contextOf,
                    servers.host().overloadPropagation(),
                    new CallTap(() -> 0, false),
                    null)));
    for (int service = 0; service < services; service++) {
      clients.add(clientFactory.client(Servers.contract(service)));
    }
  }

  private static Link link(Servers servers, Map<NodeId, LinkPeer> peersByNode, Endpoint endpoint) {
    LinkPeer peer = peersByNode.get(new NodeId(endpoint.id().node(), endpoint.id().incarnation()));
    return servers.link(requireNonNull(peer));
  }

  private static RegistrySnapshot registry(
      List<LinkPeer> peers, int nodes, int services, Map<NodeId, LinkPeer> peersByNode) {
    Map<String, ServiceEntry> serviceEntries = new HashMap<>();
    for (int service = 0; service < services; service++) {
      ServiceContract<?> contract = Servers.contract(service);
      InstanceEntry instance = new InstanceEntry(0, InstanceState.READY, 1);
      serviceEntries.put(
          contract.name(), new ServiceEntry(contract.name(), "", List.of(instance), false));
    }
    Map<NodeId, NodeEntry> entries = new HashMap<>();
    entries.put(CALLER, entry(CALLER, Map.of()));
    for (int node = 0; node < nodes; node++) {
      NodeId id = new NodeId("10.0." + node / 250 + "." + node % 250 + ":7355", 1);
      peersByNode.put(id, peers.get(node % peers.size()));
      entries.put(id, entry(id, serviceEntries));
    }
    return RegistrySnapshot.of(1, CALLER, entries, Set.of(), Set.of());
  }

  private static NodeEntry entry(NodeId id, Map<String, ServiceEntry> services) {
    NodeDescriptor node =
        new NodeDescriptor(id, id.address(), "", "", Map.of(), "127.0.0.1", 0, 0, 0);
    return new NodeEntry(node, NodeState.READY, 1, services);
  }

  /** Calls the next service in round-robin order. */
  CompletionStage<Echo.Said> call(int number) {
    return call(number, 1);
  }

  /** Calls the services in round-robin order, each {@code burst} times in a row. */
  CompletionStage<Echo.Said> call(int number, int burst) {
    ServiceClient<Echo.Command> client =
        clients.get(((next.getAndIncrement() & 0x7fffffff) / burst) % clients.size());
    return client.ask(replyTo -> new Echo.Say(Echo.TEXT, number, replyTo));
  }
}
