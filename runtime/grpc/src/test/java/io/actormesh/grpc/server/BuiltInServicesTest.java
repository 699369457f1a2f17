package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static io.grpc.health.v1.HealthCheckResponse.ServingStatus.NOT_SERVING;
import static io.grpc.health.v1.HealthCheckResponse.ServingStatus.SERVICE_UNKNOWN;
import static io.grpc.health.v1.HealthCheckResponse.ServingStatus.SERVING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.runtime.health.HealthResult;
import io.actormesh.test.UnusedPorts;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import java.io.InputStream;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
class BuiltInServicesTest {

  private static final Lab LAB = new Lab();
  private static volatile boolean healthy = true;
  private static MeshCluster mesh;
  private static LabClient client;

  @BeforeAll
  static void start() throws Exception {
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(
                """
                actormesh.drain.stream-patience = 300 ms
                actormesh.services.lab.health.interval = 100 ms
                actormesh.external.cart.endpoints = [{ address = "127.0.0.1:%d" }]
                actormesh.ingress.proxy = [
                  { grpc-service = shop.Cart, service = cart }
                  { grpc-service = "grpc.*", service = cart }
                ]
                """
                    .formatted(UnusedPorts.next()))
            .each(
                (node, index) ->
                    node.host(Lab.CONTRACT, LAB::create)
                        .expose(Lab.CONTRACT)
                        .check(
                            Lab.CONTRACT,
                            "switch",
                            () ->
                                CompletableFuture.completedFuture(
                                    healthy ? HealthResult.ok() : HealthResult.failed("off"))))
            .start();
    client = new LabClient(mesh.node(0));
  }

  @AfterAll
  static void stop() {
    client.close();
    mesh.close();
  }

  private static HealthGrpc.HealthBlockingStub health() {
    return HealthGrpc.newBlockingStub(client.channel).withDeadlineAfter(60, SECONDS);
  }

  private static HealthCheckRequest service(String name) {
    return HealthCheckRequest.newBuilder().setService(name).build();
  }

  @Test
  void healthFollowsTheServicesChecks() {
    assertThatThrownBy(() -> health().check(service("other"))).hasMessageContaining("NOT_FOUND");
    assertThat(health().watch(service("other")).next().getStatus()).isEqualTo(SERVICE_UNKNOWN);
    Iterator<HealthCheckResponse> watch = health().watch(service("lab.v1.Lab"));
    assertThat(watch.next().getStatus()).isEqualTo(SERVING);
    healthy = false;
    assertThat(watch.next().getStatus()).isEqualTo(NOT_SERVING);
    assertThat(health().check(service("")).getStatus()).isEqualTo(SERVING);
    healthy = true;
    assertThat(watch.next().getStatus()).isEqualTo(SERVING);
  }

  @Test
  void healthKnowsProxiedServices() {
    assertThat(health().check(service("shop.Cart")).getStatus()).isEqualTo(SERVING);
  }

  @Test
  void reflectionDescribesTheServices() throws Exception {
    var call =
        ServerReflectionGrpc.newBlockingV2Stub(client.channel)
            .withDeadlineAfter(60, SECONDS)
            .serverReflectionInfo();
    call.write(ServerReflectionRequest.newBuilder().setListServices("").build());
    assertThat(call.read().getListServicesResponse().getServiceList())
        .extracting(ServiceResponse::getName)
        .containsExactly("lab.v1.Lab", "grpc.health.v1.Health");
    call.write(symbol("lab.v1.Lab.Echo"));
    assertThat(call.read().getFileDescriptorResponse().getFileDescriptorProtoCount()).isEqualTo(2);
    call.write(symbol(HealthService.NAME));
    var health = call.read().getFileDescriptorResponse().getFileDescriptorProto(0);
    assertThat(
            FileDescriptor.buildFrom(FileDescriptorProto.parseFrom(health), new FileDescriptor[0])
                .getServices())
        .hasSize(1);
    call.write(symbol("other"));
    ServerReflectionResponse unknown = call.read();
    assertThat(unknown.getErrorResponse().getErrorCode()).isEqualTo(Code.NOT_FOUND.value());
    assertThat(unknown.getOriginalRequest()).isEqualTo(symbol("other"));
    call.halfClose();
    assertThat(call.read()).isNull();
    Call alpha =
        client.start("grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo", DEFAULT);
    assertThat(alpha.send(symbol("other").toByteArray()).finish().replies).hasSize(1);
  }

  private static ServerReflectionRequest symbol(String name) {
    return ServerReflectionRequest.newBuilder().setFileContainingSymbol(name).build();
  }

  @Test
  void servesTheProtoFile() throws Exception {
    try (InputStream file = mesh.uri("/grpc/lab/v1/lab.proto").toURL().openStream()) {
      assertThat(new String(file.readAllBytes(), UTF_8)).contains("service Lab {");
    }
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void drainCompletesCallsAndEndsStreams() throws Exception {
    Iterator<HealthCheckResponse> watch = health().watch(service(""));
    assertThat(watch.next().getStatus()).isEqualTo(SERVING);
    Call stream = client.start("Count", DEFAULT).send("to: 1 end: 'wait'").halfClose().read();
    await().until(() -> stream.replies.size() == 1);
    Call slow = client.start("Echo", DEFAULT, "mesh-deadline", "20s");
    slow.send("text: 'slow'").halfClose().read();
    await().until(() -> LAB.events.contains("slow"));
    mesh.drain(mesh.node(0));
    assertThat(slow.code()).isEqualTo(Code.OK);
    assertThat(watch.next().getStatus()).isEqualTo(NOT_SERVING);
    assertThatThrownBy(watch::hasNext).hasMessageContaining("draining");
    assertThat(stream.code()).isEqualTo(Code.UNAVAILABLE);
    assertThat(stream.metadata("mesh-code")).isEqualTo("MESH-DRAINING");
  }
}
