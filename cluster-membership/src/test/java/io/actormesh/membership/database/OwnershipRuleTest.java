package io.actormesh.membership.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement.Stage;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.membership.database.FoundingRule.Decision;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OwnershipRuleTest {

  private static final MeshProtection LAPTOP = protection(false);

  private static final class Store implements AnnouncementStore {
    @Override
    public Reply exchange(@Nullable Announcement own, boolean reads) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String releaseStatement(boolean arbiter) {
      return "DELETE FROM members";
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @EnumSource(Stage.class)
  void processWithoutTheSecretIsRefusedWhetherOrNotTheMeshRuns(Stage stage) {
    Entry owner = entry(stage, protection(true, "old"), 1);

    for (MeshProtection stranger : List.of(LAPTOP, protection(true), protection(true, "other"))) {
      assertThat(evaluate("laptop", "cart", stranger, owner))
          .hasValueSatisfying(
              refusal -> {
                assertThat(refusal.problem())
                    .contains("'shop'", "10.0.0.1:7355", "lacks its secret");
                assertThat(refusal.fix()).contains("MESH_SECRET", "DELETE FROM members");
              });
    }
  }

  @Test
  void onlyTheLatestSecretsOfARotationCount() {
    Entry before = entry(Stage.STOPPED, protection(true, "old"), 1);
    Entry during = entry(Stage.STOPPED, protection(true, "old", "new"), 2);
    Entry after = entry(Stage.RUNNING, protection(true, "new"), 3);

    assertThat(evaluate("shop", "cart", protection(true, "new", "old"), before)).isEmpty();
    assertThat(evaluate("shop", "cart", protection(true, "new"), before, during)).isEmpty();
    assertThat(evaluate("shop", "cart", protection(true, "old"), before, after, during))
        .isPresent();
  }

  @Test
  void laterAnnouncementWithoutProtectionReleasesNothing() {
    Entry owner = entry(Stage.STOPPED, protection(true, "old"), 1);

    assertThat(
            evaluate("shop", "cart", LAPTOP, owner, entry(Stage.FOUNDING, MeshProtection.NONE, 2)))
        .isPresent();
  }

  @Test
  void loopbackProcessNeverContinuesAMeshOfSeveralMachines() {
    Entry withSecret = entry(Stage.STOPPED, protection(true, "old"), 1);
    Entry onEncryptedNetwork = entry(Stage.STOPPED, protection(true), 1);

    assertThat(evaluate("shop", "cart", protection(false, "old"), withSecret)).isPresent();
    assertThat(evaluate("shop", "cart", LAPTOP, onEncryptedNetwork)).isPresent();
    assertThat(evaluate("shop", "cart", protection(true, "new"), onEncryptedNetwork)).isEmpty();
  }

  @Test
  void ruleCoversTheMeshsNameAndServicesButNoOtherMesh() {
    Entry owner = entry(Stage.RUNNING, protection(true, "old"), 1);

    assertThat(evaluate("shop", "audit", LAPTOP, owner)).isPresent();
    assertThat(evaluate("billing", "audit", LAPTOP, owner)).isEmpty();
  }

  @Test
  void dumpBelongsToNobody() {
    Entry owner = entry(Stage.RUNNING, protection(true, "old"), 1);

    assertThat(evaluate("shop", "cart", new MeshProtection(false, Set.of(), "8", "1/2"), owner))
        .isEmpty();
    assertThat(evaluate("shop", "cart", new MeshProtection(false, Set.of(), "7", "3/2"), owner))
        .isEmpty();
  }

  private static Optional<Decision.Refuse> evaluate(
      String mesh, String service, MeshProtection own, Entry... entries) {
    var use =
        new DatabaseUse(
            new Store(),
            "db",
            mesh,
            true,
            Set.of(service),
            Set.of(service),
            own.remote(),
            own::authorities);
    return OwnershipRule.evaluate(use, own, List.of(entries));
  }

  private static MeshProtection protection(boolean remote, String... authorities) {
    return new MeshProtection(remote, Set.of(authorities), "7", "1/2");
  }

  private static Entry entry(Stage stage, MeshProtection protection, long renewedAt) {
    NodeId process = new NodeId("10.0.0.1:7355", renewedAt);
    return new Entry(
        new Announcement(process, "shop", stage, true, Set.of("cart"), 1, protection),
        true,
        renewedAt);
  }
}
