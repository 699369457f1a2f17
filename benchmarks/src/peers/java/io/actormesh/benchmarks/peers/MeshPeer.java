package io.actormesh.benchmarks.peers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.calls.Backends;
import io.actormesh.benchmarks.calls.BenchConfig;
import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.benchmarks.messages.MeshMessages;
import io.actormesh.benchmarks.messages.MessageShape;
import io.actormesh.benchmarks.messages.PayloadEcho;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The Actormesh contender, with all features that are enabled by default.
 *
 * @param inline whether the caller handles replies on its event loop, as the other contenders do
 * @param tls whether the nodes have a secret, so that the calls use mutual TLS 1.3
 */
record MeshPeer(boolean inline, boolean tls) implements Peer.Transport {

  @Override
  public int serve(int first) {
    return node(first)
        .host(Echo.CONTRACT, Echo::create)
        .host(PayloadEcho.CONTRACT, PayloadEcho::create)
        .start()
        .clusterPort();
  }

  @Override
  public IntFunction<CompletionStage<Echo.Said>> calls(List<Integer> ports) throws Exception {
    return shapedCalls(ports).apply(MessageShape.SMALL);
  }

  @Override
  public Function<MessageShape, IntFunction<CompletionStage<Echo.Said>>> shapedCalls(
      List<Integer> ports) throws Exception {
    MeshNode node = node(ports.get(0)).start();
    MeshMessages messages =
        new MeshMessages(
            client(node, Echo.CONTRACT, ports.size()),
            client(node, PayloadEcho.CONTRACT, ports.size()));
    return shape -> number -> messages.call(shape, number);
  }

  private <C> ServiceClient<C> client(MeshNode node, ServiceContract<C> service, int servers)
      throws Exception {
    Backends.await(
        "both backend nodes",
        () ->
            node.services().lookup(service.name()).stream()
                    .filter(endpoint -> endpoint.selectable())
                    .count()
                == servers);
    ServiceClient<C> client = node.asService().client(service);
    return inline ? client.inline() : client;
  }

  private MeshNodeBuilder node(int seed) {
    Map<String, String> environment =
        new TreeMap<>(Map.of("MESH_PORT", "0", "MESH_HTTP_PORT", "", "MESH_ADMIN_PORT", "0"));
    if (seed > 0) {
      environment.put("MESH_SEEDS", "127.0.0.1:" + seed);
    }
    Config config = BenchConfig.mesh();
    if (tls) {
      config = mutualTls().withFallback(config);
    }
    return MeshNode.builder().config(config).environment(environment);
  }

  static Config mutualTls() {
    return ConfigFactory.parseMap(Map.of("actormesh.cluster.secret", "0123456789abcdef".repeat(4)));
  }
}
