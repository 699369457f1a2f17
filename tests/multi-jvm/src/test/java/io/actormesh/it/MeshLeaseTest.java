package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import io.actormesh.testkit.jvm.JvmNode;
import io.actormesh.testkit.jvm.JvmNodeBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the formation and recovery of a mesh through its Lease. The tests share a real API server.
 */
@JvmMeshTest(ProbeNode.class)
@Tag("extended")
@StartsJvms
class MeshLeaseTest {

  private static final String SHOP = ShopPods.NAMESPACE;

  @TempDir private static Path folder;

  private static ApiServer server;
  private static KubernetesClient client;
  private static ShopPods pods;

  @BeforeAll
  static void start() throws Exception {
    server = ApiServer.start(Files.createDirectory(folder.resolve("server")));
    client = server.client();
    Manifests.copy(folder.resolve("deploy"));
    server.kubectl("create", "namespace", SHOP);
    applyManifests();
    pods = new ShopPods(server, client, folder);
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  /** Undoes the changes of the previous test, whose nodes have been killed. */
  @BeforeEach
  void resetNamespace() {
    client.pods().inNamespace(SHOP).withGracePeriod(0).delete();
    client.leases().inNamespace(SHOP).delete();
    assertThat(client.pods().inNamespace(SHOP).list().getItems()).isEmpty();
    applyManifests();
  }

  private static void applyManifests() {
    server.kubectl("apply", "-n", SHOP, "-k", folder.resolve("deploy").toString());
  }

  private JvmNode launch(JvmMesh mesh, String name, String app) throws IOException {
    JvmNodeBuilder node = mesh.node(name).jvm("-Dactormesh.discovery.name=" + app);
    pods.create(name, node.adminPort(), Map.of("app", app, "actormesh.io/mesh", "greeter"));
    return pods.launch(name, node);
  }

  private void awaitRecorded(String... names) {
    await()
        .atMost(JvmMesh.START_LIMIT)
        .untilAsserted(
            () -> {
              List<Lease> leases = client.leases().inNamespace(SHOP).list().getItems();
              assertThat(leases).hasSize(1);
              String text =
                  leases
                      .get(0)
                      .getMetadata()
                      .getAnnotations()
                      .getOrDefault("actormesh.io/members", "");
              assertThat(new ObjectMapper().readTree(text).findValuesAsText("pod"))
                  .containsExactlyInAnyOrder(names);
            });
  }

  private static void awaitMesh(JvmNode node, int size) {
    node.awaitReady(JvmMesh.START_LIMIT);
    await()
        .atMost(JvmMesh.START_LIMIT)
        .untilAsserted(
            () -> {
              assertThat(Http.json(node.adminUri("/mesh/v1/nodes")).path("nodes")).hasSize(size);
              assertThat(Http.get(node.adminUri("/health/ready"))).doesNotContain("majority");
            });
  }

  private static void awaitProbe(JvmNode node, String text) {
    await()
        .atMost(JvmMesh.START_LIMIT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(Http.get(node.adminUri("/health/ready"))).contains(text));
  }

  @Tag("full")
  @Test
  void applicationsFormOneMeshThatContinuesWhenMostContainersHaveTerminated(JvmMesh mesh)
      throws IOException {
    client
        .rbac()
        .roles()
        .inNamespace(SHOP)
        .withName("greeter-finds-nodes")
        .edit(role -> new RoleBuilder(role).withRules(role.getRules().subList(0, 2)).build());
    JvmNode a = launch(mesh, "a", "greeter");
    JvmNode b = launch(mesh, "b", "greeter");
    JvmNode canary = launch(mesh, "canary", "canary");
    awaitProbe(a, "not allowed to use the Lease actormesh-greeter");
    applyManifests();
    List.of(a, b, canary).forEach(node -> awaitMesh(node, 3));
    awaitRecorded("a", "b", "canary");

    a.kill9();
    b.kill9();
    awaitProbe(canary, "meshctl lost a b --yes");
    JvmNode replacement = launch(mesh, "replacement", "greeter");
    awaitProbe(replacement, "meshctl lost a b --yes");
    pods.reportTermination("a");
    pods.reportTermination("b");
    awaitMesh(canary, 2);
    awaitRecorded("canary", "replacement");

    server.pause();
    try {
      assertThat(canary.ready()).isTrue();
    } finally {
      server.resume();
    }
    canary.sigterm();
    replacement.sigterm();
    awaitRecorded();
  }

  @Tag("full")
  @Test
  void podOutsideTheSelectorJoinsWithoutAnEntry(JvmMesh mesh) throws IOException {
    JvmNode member = launch(mesh, "a", "greeter");
    awaitMesh(member, 1);
    JvmNodeBuilder gateway = mesh.node("gateway").jvm("-Dactormesh.discovery.forms-new=off");
    pods.create("gateway", gateway.adminPort(), Map.of("app", "gateway"));

    awaitMesh(pods.launch("gateway", gateway), 2);
    awaitRecorded("a");
  }

  @Tag("full")
  @Test
  void podsThatSelectEachOtherFormOneMeshAlthoughTheirLeasesDiffer(JvmMesh mesh)
      throws IOException {
    client
        .rbac()
        .roles()
        .inNamespace(SHOP)
        .withName("greeter-finds-nodes")
        .edit(
            role ->
                new RoleBuilder(role)
                    .editLastRule()
                    .addToResourceNames("actormesh-other")
                    .endRule()
                    .build());
    JvmNodeBuilder other = mesh.node("other");
    pods.create("other", other.adminPort(), Map.of("app", "greeter", "actormesh.io/mesh", "other"));
    JvmNode first = launch(mesh, "first", "greeter");
    JvmNode second = pods.launch("other", other);

    awaitMesh(first, 2);
    awaitMesh(second, 2);
  }

  @Test
  void podThatWasKilledAndRemovedBeforeItsReplacementStartedDelaysNobody(JvmMesh mesh)
      throws IOException {
    JvmNode killed = launch(mesh, "killed", "greeter");
    awaitMesh(killed, 1);
    // A paused process is as silent as the address of a deleted pod.
    killed.sigstop();
    pods.delete("killed", 1);
    pods.reportTermination("killed");
    pods.delete("killed", 0);

    awaitMesh(launch(mesh, "next", "greeter"), 1);

    awaitRecorded("next");
    // The server forbids a change of owners, so the Lease must outlive the first revision.
    Lease lease = client.leases().inNamespace(SHOP).withName("actormesh-greeter").get();
    String account =
        client.serviceAccounts().inNamespace(SHOP).withName("greeter").get().getMetadata().getUid();
    assertThat(lease.getMetadata().getOwnerReferences())
        .map(OwnerReference::getUid)
        .containsExactly("revision-killed", account);
    String neighbor = UnrelatedPodChanges.NAME;
    assertThat(
            client
                .pods()
                .inNamespace(neighbor)
                .withName(neighbor)
                .get()
                .getMetadata()
                .getAnnotations())
        .containsKey("changed");
  }

  @Tag("full")
  @Test
  void podsInALeaseThatWasRestoredFromABackupDelayNobody(JvmMesh mesh) throws IOException {
    JvmNode former = launch(mesh, "former", "greeter");
    awaitMesh(former, 1);
    // A paused process is as silent as the address of a deleted pod.
    former.sigstop();
    pods.delete("former", 0);
    Lease backup = client.leases().inNamespace(SHOP).withName("actormesh-greeter").get();
    client.resource(backup).delete();
    backup.getMetadata().setUid(null);
    backup.getMetadata().setResourceVersion(null);
    client.resource(backup).create();

    awaitMesh(launch(mesh, "next", "greeter"), 1);

    awaitRecorded("next");
  }

  @Tag("full")
  @Test
  void deletedPodPreventsASecondMeshUntilItHasStopped(JvmMesh mesh) throws IOException {
    JvmNode first = launch(mesh, "first", "greeter");
    awaitMesh(first, 1);

    pods.delete("first", 600);
    JvmNode second = launch(mesh, "second", "greeter");
    awaitMesh(second, 2);
    first.sigterm();
    awaitRecorded("second");
    pods.delete("first", 0);
    awaitMesh(second, 1);

    second.sigstop();
    pods.delete("second", 0);
    JvmNode third = launch(mesh, "third", "greeter");
    awaitProbe(third, "meshctl lost second --yes");
    awaitRecorded("second");
    // On this machine, the port of a dead process refuses connections, which proves its end.
    second.kill9();
    awaitMesh(third, 1);
    awaitRecorded("third");
  }
}
