package io.actormesh.grpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.GrpcInterop;
import io.actormesh.test.ModuleFiles;
import io.actormesh.test.Prerequisites;
import io.actormesh.testkit.MeshCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class InteropTest {

  @Test
  void passesTheOfficialInteropCases() throws Exception {
    Prerequisites.require(GrpcInterop.isInstalled(), "gRPC's interop tests");
    List<String> cases = new ArrayList<>(GrpcInterop.CASES);
    cases.addAll(GrpcInterop.PROBING_CASES);
    String config = InteropService.ENABLED + " = on, actormesh.ingress.max-body = 16 MiB";
    try (MeshCluster mesh = MeshCluster.builder().nodes(1).config(config).start()) {
      Map<String, String> results =
          GrpcInterop.runClient(
              mesh.node(0).httpPort().orElseThrow(),
              cases,
              ModuleFiles.path("target", "interop.log"));
      assertThat(results)
          .allSatisfy((name, result) -> assertThat(result).as(name).isEqualTo(GrpcInterop.PASSED));
    }
  }
}
