package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.GrpcInterop;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Needs;
import io.actormesh.test.Prerequisites;
import io.actormesh.testkit.MeshCluster;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs gRPC's official client against an actor, on the ingress's node and on another one. */
@Tag("release")
@Needs("grpc_interop")
class InteropTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void actorPassesTheOfficialInteropCases(int host) throws Exception {
    Prerequisites.require(GrpcInterop.isInstalled(), "gRPC's interop tests");
    // One case sends a request of 10 MiB.
    String config =
        "actormesh.ingress.max-body = 16 MiB, actormesh.services.interop.max-payload = 16 MiB";
    try (MeshCluster mesh =
        MeshCluster.builder()
            .nodes(host + 1)
            .config(config)
            .each(
                (node, index) -> {
                  node.expose(InteropService.CONTRACT);
                  if (index == host) {
                    node.host(InteropService.CONTRACT, InteropService::create);
                  }
                })
            .start()) {
      Map<String, String> results =
          GrpcInterop.runClient(
              mesh.node(0).httpPort().orElseThrow(),
              GrpcInterop.CASES,
              ModuleFiles.path("target", "interop.log"));

      assertThat(results)
          .hasSize(19)
          .allSatisfy((name, result) -> assertThat(result).as(name).isEqualTo(GrpcInterop.PASSED));
    }
  }
}
