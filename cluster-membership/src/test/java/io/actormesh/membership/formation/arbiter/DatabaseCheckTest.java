package io.actormesh.membership.formation.arbiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.DatabaseInstance;
import io.actormesh.membership.database.DatabaseReport;
import io.actormesh.membership.formation.arbiter.DatabaseCheck.Outcome;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.rule.Obstacle;
import io.actormesh.membership.formation.rule.Presence;
import io.actormesh.membership.formation.rule.ProbeResult;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DatabaseCheckTest implements DatabaseCheck.Evidence {

  private static final NodeId MEMBER = new NodeId("a:1", 1);
  private static final DatabaseReport PRODUCTION = report("prod", true);

  private final DatabaseCheck check = new DatabaseCheck(this);
  private DatabaseReport own = report("copy", true);
  private String formerClusterId = "";
  private boolean renewing;

  private static DatabaseReport report(String name, boolean connected) {
    return new DatabaseReport(
        name, true, Set.of(), true, new DatabaseInstance(name, "1/1", name, 1), connected, 1);
  }

  private static ProbeResult member(@Nullable DatabaseReport database) {
    Presence presence = new Presence(MEMBER, true, false, true, List.of(MEMBER), Set.of());
    return new ProbeResult(
        NodeStatus.MEMBER,
        "ann",
        KnownMesh.NONE,
        false,
        List.of(),
        List.of(),
        "id",
        presence,
        database,
        false);
  }

  private String problem() {
    return check.obstacle().map(Obstacle::describe).orElse("");
  }

  @Test
  void memberThatOnlyTheCopyListsIsForeignAndDelaysNothing() {
    assertThat(check.onResult("a:1", member(PRODUCTION), false)).isEqualTo(Outcome.FOREIGN);
    assertThat(check.obstacle()).isEmpty();
  }

  @Test
  void memberWhoseRenewalsReachAnotherDatabaseRevealsAReplica() {
    renewing = true;

    assertThat(check.onResult("a:1", member(PRODUCTION), false)).isEqualTo(Outcome.MISMATCH);
    assertThat(problem()).contains("a replica of it");
  }

  @Test
  void seedWithAnotherDatabaseIsAnObstacleEvenAfterItHasStopped() {
    assertThat(check.onResult("a:1", member(PRODUCTION), true)).isEqualTo(Outcome.MISMATCH);
    assertThat(check.onResult("a:1", member(null), true)).isEqualTo(Outcome.MISMATCH);
    check.onResult("a:1", ProbeResult.of(NodeStatus.ABSENT), true);

    assertThat(problem()).contains("its database copy is not the database prod of node ann (a:1)");
  }

  @Test
  void formerMemberWithAWrongUrlFormsNoMeshOfItsOwn() {
    formerClusterId = "id";

    assertThat(check.onResult("a:1", member(PRODUCTION), false)).isEqualTo(Outcome.MISMATCH);
    assertThat(problem()).contains("MESH_STATE_URL", "members.json");
  }

  @Test
  void oneMemberWithTheSameDatabaseOutweighsOthers() {
    own = PRODUCTION;
    check.onResult("b:1", member(report("copy", true)), true);

    assertThat(check.onResult("a:1", member(PRODUCTION), false)).isEqualTo(Outcome.PROVEN);
    assertThat(check.obstacle()).isEmpty();
    assertThat(check.isProven(MEMBER)).isTrue();
  }

  @Test
  void memberWithoutAConnectionIsNeitherJoinedNorReplacedUntilItStops() {
    assertThat(check.onResult("a:1", member(report("prod", false)), true))
        .isEqualTo(Outcome.UNDECIDED);
    assertThat(problem()).contains("Restore the connection of that node, or stop it");

    check.onResult("a:1", ProbeResult.of(NodeStatus.ABSENT), true);
    assertThat(check.obstacle()).isEmpty();
  }

  @Test
  void nodeThatCannotReachItsDatabaseJoinsOnlyItsFormerMesh() {
    own = new DatabaseReport("prod", true, Set.of(), true, null, false, 0);
    assertThat(check.onResult("a:1", member(PRODUCTION), true)).isEqualTo(Outcome.UNDECIDED);

    formerClusterId = "id";
    assertThat(check.onResult("a:1", member(PRODUCTION), true)).isEqualTo(Outcome.ACCEPTED);
  }

  @Test
  void memberWithoutAReportMustRenewItsRowInThisDatabase() {
    assertThat(check.onResult("a:1", member(null), false)).isEqualTo(Outcome.UNDECIDED);
    assertThat(problem()).contains("actormesh_member");

    renewing = true;
    assertThat(check.onResult("a:1", member(null), false)).isEqualTo(Outcome.ACCEPTED);
    assertThat(check.isProven(MEMBER)).isFalse();
  }

  @Override
  public DatabaseReport own() {
    return own;
  }

  @Override
  public boolean isPending() {
    return false;
  }

  @Override
  public long storedRenewal(NodeId process) {
    return 0;
  }

  @Override
  public boolean isRenewing(NodeId process) {
    return renewing;
  }

  @Override
  public String formerClusterId() {
    return formerClusterId;
  }

  @Override
  public boolean hasJoined() {
    return false;
  }
}
