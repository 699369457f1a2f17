package io.actormesh.benchmarks.overload;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.io.IOException;
import java.util.Map;

/**
 * The main class of a node of the isolation benchmark, which has the default settings. Without an
 * argument, it is the ingress. Otherwise it hosts the services and joins the given cluster port.
 */
public final class IsolationNode {
  private IsolationNode() {}

  public static void main(String[] arguments) throws IOException {
    boolean ingress = arguments.length == 0;
    MeshNodeBuilder builder =
        MeshNode.builder()
            .environment(
                Map.of(
                    "MESH_SERVICES", ingress ? "none" : "search,billing,accounts",
                    "MESH_PORT", "0",
                    "MESH_HTTP_PORT", ingress ? "0" : "",
                    "MESH_ADMIN_PORT", "0",
                    "MESH_SEEDS", ingress ? "" : "127.0.0.1:" + arguments[0]));
    builder.host(expose(builder, "search"), FaultyService::create);
    builder.host(expose(builder, "billing"), FaultyService::create);
    builder.host(
        expose(builder, "accounts"), Placement.keyed("key"), key -> FaultyService.create());
    MeshNode node = builder.start();
    System.out.println("ready " + node.clusterPort() + ":" + node.httpPort().orElse(0));
    while (System.in.read() >= 0) {}
    System.exit(0);
  }

  private static ServiceContract<FaultyService.Command> expose(MeshNodeBuilder node, String name) {
    var contract = ServiceContract.of(name, FaultyService.Command.class);
    String prefix = "/" + name + "/{key}/";
    node.expose(
        contract,
        http ->
            http.post(prefix + "fetch/{millis}", FaultyService.Fetch.class)
                .post(prefix + "query/{millis}", FaultyService.Query.class)
                .post(prefix + "compute/{millis}", FaultyService.Compute.class)
                .post(prefix + "hang", FaultyService.Hang.class)
                .post(prefix + "fail", FaultyService.Fail.class));
    return contract;
  }
}
