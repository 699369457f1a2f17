package io.actormesh.grpc.server;

import static io.grpc.CallOptions.DEFAULT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.grpc.server.LabClient.Call;
import io.actormesh.test.OpenSsl;
import io.actormesh.testkit.MeshCluster;
import io.grpc.Status.Code;
import io.grpc.TlsChannelCredentials;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authentication, access rules and limits over TLS. */
class GrpcAccessTest {

  private static final Lab LAB = new Lab();

  @TempDir private static Path folder;
  private static MeshCluster mesh;
  private static LabClient client;

  @BeforeAll
  static void start() throws Exception {
    OpenSsl openssl = OpenSsl.in(folder);
    openssl.chain("server");
    String config =
        """
        actormesh.ingress {
          tls { certificate-file = "%s", key-file = "%s" }
          openapi.enabled = off
          stream.max-open = 1
          auth { required = on, api-keys.keys { ann.sha256 = "%s", bob.sha256 = "%s" } }
          access.rules = [
            { deny = ["identity:bob"], routes = ["lab/note", "GET /echo/*"] }
            { allow = [anyone], routes = ["POST /lab*/*ount"] }
          ]
        }
        """
            .formatted(
                openssl.file("server.pem"), openssl.file("server.key"), hash("a"), hash("b"));
    mesh =
        MeshCluster.builder()
            .nodes(1)
            .config(config)
            .each(
                (node, index) ->
                    node.host(Lab.CONTRACT, LAB::create)
                        .expose(
                            Lab.CONTRACT,
                            http ->
                                http.withDefaultRoutes()
                                    .get("/echo/{text}", Lab.Echo.class)
                                    .get("/count", Lab.Count.class)))
            .start();
    client =
        new LabClient(
            mesh.node(0),
            TlsChannelCredentials.newBuilder()
                .trustManager(openssl.file("root.pem").toFile())
                .build());
  }

  private static String hash(String key) throws Exception {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(key.getBytes(UTF_8)));
  }

  @AfterAll
  static void stop() {
    client.close();
    mesh.close();
  }

  @Test
  void authenticatesCallsAndPassesTheIdentity() throws Exception {
    assertThat(client.start("Chat", DEFAULT).read().code()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(client.call("Echo", "", "x-api-key", "c").code()).isEqualTo(Code.UNAUTHENTICATED);
    assertThat(client.call("Echo", "text: 'x'", "x-api-key", "a").replies).containsExactly("x");
    assertThat(LAB.context().toString()).contains("ann");
  }

  @Test
  void ruleForAnOperationApplies() throws Exception {
    assertThat(client.call("Note", "", "x-api-key", "b").code()).isEqualTo(Code.PERMISSION_DENIED);
    assertThat(client.call("Note", "", "x-api-key", "a").code()).isEqualTo(Code.OK);
  }

  @Test
  void callerMustBeAllowedOnEveryHttpRouteOfTheOperation() throws Exception {
    assertThat(client.call("Echo", "", "x-api-key", "b").code()).isEqualTo(Code.PERMISSION_DENIED);
    // The allow rule matches the gRPC path and the default route, but not GET /count.
    assertThat(client.call("Count", "").code()).isEqualTo(Code.UNAUTHENTICATED);
  }

  @Test
  void healthIsPublicAndReflectionIsOffWithOpenApi() throws Exception {
    Call health = client.start("grpc.health.v1.Health/Check", DEFAULT).send(new byte[0]).finish();
    assertThat(health.code()).isEqualTo(Code.OK);
    Call reflection =
        client.start("grpc.reflection.v1.ServerReflection/ServerReflectionInfo", DEFAULT).read();
    assertThat(reflection.code()).isEqualTo(Code.UNIMPLEMENTED);
  }

  @Test
  void refusalByALimitInvitesARetry() throws Exception {
    Call open = client.start("Chat", DEFAULT, "x-api-key", "a");
    Call refused = client.start("Chat", DEFAULT, "x-api-key", "a").read();
    assertThat(refused.code()).isEqualTo(Code.UNAVAILABLE);
    assertThat(refused.metadata("mesh-code")).isEqualTo("MESH-STREAM-LIMIT");
    assertThat(refused.metadata("grpc-retry-pushback-ms")).isEqualTo("1000");
    assertThat(open.finish().code()).isEqualTo(Code.OK);
  }
}
