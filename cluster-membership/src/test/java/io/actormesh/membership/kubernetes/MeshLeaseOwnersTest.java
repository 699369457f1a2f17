package io.actormesh.membership.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which owners a node requests for the Lease. */
class MeshLeaseOwnersTest {

  static final NodeId PROCESS = new NodeId("10.0.0.1:7355", 1);

  private static final Pod.Owner ACCOUNT = new Pod.Owner("v1", "ServiceAccount", "greeter", "sa");

  @Test
  void serviceAccountOwnsTheLeaseOnlyUntilTheOwnersChange() {
    MeshLease created =
        withPodOf(MeshLease.absent("shop"), "first").withOwners(Optional.of(ACCOUNT));
    created.json().withObjectProperty("metadata").put("resourceVersion", "2");
    MeshLease next = withPodOf(created, "second");

    assertThat(owners(next)).containsExactly("first", "sa");
    assertThat(owners(next.withOwners(Optional.of(ACCOUNT)))).containsExactly("second");
  }

  @Test
  void leaseOfAPodWithoutAControllerHasNoOwners() {
    MeshLease owned = withPodOf(MeshLease.absent("shop"), "first").withOwners(Optional.of(ACCOUNT));

    assertThat(owners(withPodOf(owned, null).withOwners(Optional.of(ACCOUNT)))).isEmpty();
  }

  @Test
  void onlyAnAccountOfTheSameNamespaceIsAnOwner() {
    String claims =
        "{'kubernetes.io': {'namespace': 'shop', 'serviceaccount': {'name': 'greeter', 'uid': 'sa'}}}";
    String token =
        "e30."
            + Base64.getUrlEncoder().encodeToString(claims.replace('\'', '"').getBytes(UTF_8))
            + ".c2ln";

    assertThat(ServiceAccountToken.account(token, "shop")).contains(ACCOUNT);
    assertThat(ServiceAccountToken.account(token, "other")).isEmpty();
    assertThat(List.of("opaque", "a.!.c", "a..c", "a.e30.c"))
        .allMatch(other -> ServiceAccountToken.account(other, "shop").isEmpty());
  }

  private static MeshLease withPodOf(MeshLease lease, @Nullable String revision) {
    Pod.Owner owner =
        revision == null ? null : new Pod.Owner("apps/v1", "ReplicaSet", revision, revision);
    return lease.with(
        List.of(new MeshLease.Member(PROCESS, "a", "a", "u", owner)), Optional.empty());
  }

  private static List<String> owners(MeshLease lease) {
    return lease.json().at("/metadata/ownerReferences").findValuesAsText("uid");
  }
}
