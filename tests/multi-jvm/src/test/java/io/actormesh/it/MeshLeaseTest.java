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
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the formation and recovery of a mesh through its Lease. The tests share a real API server,
 * and a test that ends with a mesh of one node passes it to the next.
 */
@JvmMeshTest(ProbeNode.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("extended")
@StartsJvms
class MeshLeaseTest {

  private static final String SHOP = ShopPods.NAMESPACE;

  @TempDir private static Path folder;

  private static JvmMesh mesh;
  private static ApiServer server;
  private static KubernetesClient client;
  private static ShopPods pods;

  /** The only member of the mesh that the previous test has left running, if any. */
  private static @Nullable JvmNode remainingMember;

  @BeforeAll
  static void start(JvmMesh sharedMesh) throws Exception {
    mesh = sharedMesh;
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

  /** Kills the nodes of the previous tests, and undoes their changes to the namespace. */
  private static void reset() {
    remainingMember = null;
    mesh.nodes().forEach(JvmNode::kill9);
    client.pods().inNamespace(SHOP).withGracePeriod(0).delete();
    client.leases().inNamespace(SHOP).delete();
    assertThat(client.pods().inNamespace(SHOP).list().getItems()).isEmpty();
    applyManifests();
  }

  private static void applyManifests() {
    server.kubectl("apply", "-n", SHOP, "-k", folder.resolve("deploy").toString());
  }

  private JvmNode launch(String name, String app) throws IOException {
    JvmNodeBuilder node = mesh.node(name).jvm("-Dactormesh.discovery.name=" + app);
    pods.create(name, node.adminPort(), Map.of("app", app, "actormesh.io/mesh", "greeter"));
    return pods.launch(name, node);
  }

  /** Returns the only member of a mesh, which is new unless the previous test has left one. */
  private JvmNode takeOnlyMember() throws IOException {
    JvmNode member = remainingMember;
    remainingMember = null;
    if (member == null) {
      reset();
      member = launch("founder", "greeter");
      awaitMesh(member, 1);
    }
    return member;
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
  @Order(4)
  void applicationsFormOneMeshThatContinuesWhenMostContainersHaveTerminated() throws IOException {
    reset();
    client
        .rbac()
        .roles()
        .inNamespace(SHOP)
        .withName("greeter-finds-nodes")
        .edit(role -> new RoleBuilder(role).withRules(role.getRules().subList(0, 2)).build());
    JvmNode a = launch("a", "greeter");
    JvmNode b = launch("b", "greeter");
    JvmNode canary = launch("canary", "canary");
    awaitProbe(a, "not allowed to use the Lease actormesh-greeter");
    applyManifests();
    List.of(a, b, canary).forEach(node -> awaitMesh(node, 3));
    awaitRecorded("a", "b", "canary");

    a.kill9();
    b.kill9();
    awaitProbe(canary, "meshctl lost a b --yes");
    JvmNode replacement = launch("replacement", "greeter");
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
  @Order(3)
  void podOutsideTheSelectorJoinsWithoutAnEntry() throws IOException {
    JvmNode member = takeOnlyMember();
    JvmNodeBuilder gateway = mesh.node("gateway").jvm("-Dactormesh.discovery.forms-new=off");
    pods.create("gateway", gateway.adminPort(), Map.of("app", "gateway"));

    awaitMesh(pods.launch("gateway", gateway), 2);
    awaitRecorded(member.name());
  }

  @Tag("full")
  @Test
  @Order(5)
  void podsThatSelectEachOtherFormOneMeshAlthoughTheirLeasesDiffer() throws IOException {
    reset();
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
    JvmNode first = launch("first", "greeter");
    JvmNode second = pods.launch("other", other);

    awaitMesh(first, 2);
    awaitMesh(second, 2);
  }

  @Test
  @Order(0)
  void podThatWasKilledAndRemovedBeforeItsReplacementStartedDelaysNobody() throws IOException {
    JvmNode killed = takeOnlyMember();
    // A paused process is as silent as the address of a deleted pod.
    killed.sigstop();
    pods.delete(killed.name(), 1);
    pods.reportTermination(killed.name());
    pods.delete(killed.name(), 0);

    JvmNode next = launch("next", "greeter");

    awaitMesh(next, 1);
    awaitRecorded("next");
    // The server forbids a change of owners, so the Lease must outlive the first revision.
    Lease lease = client.leases().inNamespace(SHOP).withName("actormesh-greeter").get();
    String account =
        client.serviceAccounts().inNamespace(SHOP).withName("greeter").get().getMetadata().getUid();
    assertThat(lease.getMetadata().getOwnerReferences())
        .map(OwnerReference::getUid)
        .containsExactly("revision-" + killed.name(), account);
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
    remainingMember = next;
  }

  @Tag("full")
  @Test
  @Order(1)
  void podsInALeaseThatWasRestoredFromABackupDelayNobody() throws IOException {
    JvmNode former = takeOnlyMember();
    // A paused process is as silent as the address of a deleted pod.
    former.sigstop();
    pods.delete(former.name(), 0);
    Lease backup = client.leases().inNamespace(SHOP).withName("actormesh-greeter").get();
    client.resource(backup).delete();
    backup.getMetadata().setUid(null);
    backup.getMetadata().setResourceVersion(null);
    client.resource(backup).create();

    JvmNode restored = launch("restored", "greeter");

    awaitMesh(restored, 1);
    awaitRecorded("restored");
    remainingMember = restored;
  }

  @Tag("full")
  @Test
  @Order(2)
  void deletedPodPreventsASecondMeshUntilItHasStopped() throws IOException {
    JvmNode first = takeOnlyMember();

    pods.delete(first.name(), 600);
    JvmNode second = launch("second", "greeter");
    awaitMesh(second, 2);
    first.sigterm();
    awaitRecorded("second");
    pods.delete(first.name(), 0);
    awaitMesh(second, 1);

    second.sigstop();
    pods.delete("second", 0);
    JvmNode third = launch("third", "greeter");
    awaitProbe(third, "meshctl lost second --yes");
    awaitRecorded("second");
    // On this machine, the port of a dead process refuses connections, which proves its end.
    second.kill9();
    awaitMesh(third, 1);
    awaitRecorded("third");
    remainingMember = third;
  }
}
