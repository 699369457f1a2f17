package io.actormesh.membership.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DatabaseMatchTest {

  private static final DatabaseInstance PRIMARY = new DatabaseInstance("p1", "5/2200", "sys", 2);
  private static final DatabaseInstance RESTARTED = new DatabaseInstance("p2", "5/2200", "sys", 2);

  private static DatabaseReport report(
      String url, @Nullable DatabaseInstance instance, boolean connected) {
    return new DatabaseReport(url, true, Set.of(), true, instance, connected, 7);
  }

  private static DatabaseMatch withPrimary(String url, DatabaseInstance own) {
    return DatabaseMatch.of(report(url, own, true), report("db", PRIMARY, true), 7);
  }

  @Test
  void anotherUrlAndAnotherUserReachTheSameDatabase() {
    assertThat(withPrimary("pooler", new DatabaseInstance("p1", "5/2200", "", 0)))
        .isEqualTo(DatabaseMatch.SAME);
  }

  @Test
  void dumpReplicaSchemaAndSnapshotAreOtherDatabasesEvenWithThePeersLastWrite() {
    assertThat(withPrimary("db", new DatabaseInstance("p2", "5/2200", "other", 1)))
        .isEqualTo(DatabaseMatch.OTHER);
    assertThat(withPrimary("db", new DatabaseInstance("p1", "5/17000", "sys", 2)))
        .isEqualTo(DatabaseMatch.OTHER);
    assertThat(withPrimary("staging", new DatabaseInstance("p2", "5/2200", "sys", 3)))
        .isEqualTo(DatabaseMatch.OTHER);
  }

  @Test
  void serverWithACommonHistoryIsAForkIfItHasTheSameUrlOrIsOlder() {
    assertThat(withPrimary("db", RESTARTED)).isEqualTo(DatabaseMatch.FORKED);
    assertThat(withPrimary("db1", new DatabaseInstance("p2", "5/2200", "sys", 1)))
        .isEqualTo(DatabaseMatch.FORKED);
  }

  @Test
  void disconnectedPeerHasTheSameDatabaseOnlyIfItsLastWriteIsThere() {
    DatabaseReport own = report("db", RESTARTED, true);
    DatabaseReport peer = report("db", PRIMARY, false);
    DatabaseReport dump = report("db", new DatabaseInstance("p2", "5/2200", "other", 1), true);

    assertThat(DatabaseMatch.of(own, peer, 7)).isEqualTo(DatabaseMatch.SAME);
    assertThat(DatabaseMatch.of(own, peer, 6)).isEqualTo(DatabaseMatch.UNPROVEN);
    assertThat(DatabaseMatch.of(dump, peer, 7)).isEqualTo(DatabaseMatch.UNPROVEN);
  }

  @Test
  void outageOfBothNodesDoesNotTurnACopyIntoTheOriginal() {
    DatabaseReport peer = report("db", PRIMARY, false);
    DatabaseReport copy = report("db", new DatabaseInstance("p1", "6/2200", "sys", 2), false);

    assertThat(DatabaseMatch.of(report("db", null, false), peer, 0))
        .isEqualTo(DatabaseMatch.PLAUSIBLE);
    assertThat(DatabaseMatch.of(copy, peer, 7)).isEqualTo(DatabaseMatch.UNPROVEN);
  }

  @Test
  void memberThatHasNotBeenVerifiedKeepsNobodyOut() {
    DatabaseReport own = new DatabaseReport("a", false, Set.of("cart"), false, PRIMARY, true, 0);
    DatabaseReport rejected =
        new DatabaseReport("b", false, Set.of("cart"), false, RESTARTED, true, 0);

    assertThat(DatabaseMatch.of(own, rejected, 0)).isEqualTo(DatabaseMatch.IRRELEVANT);
  }

  @Test
  void nodesWithoutAnArbiterNeedOneDatabaseOnlyForACommonService() {
    DatabaseReport carts = new DatabaseReport("a", false, Set.of("cart"), true, PRIMARY, true, 1);
    DatabaseReport orders =
        new DatabaseReport("b", false, Set.of("order"), true, RESTARTED, true, 1);
    DatabaseReport both =
        new DatabaseReport("b", false, Set.of("order", "cart"), true, RESTARTED, true, 1);

    assertThat(DatabaseMatch.of(carts, orders, 0)).isEqualTo(DatabaseMatch.IRRELEVANT);
    assertThat(DatabaseMatch.of(carts, both, 0)).isEqualTo(DatabaseMatch.OTHER);
  }
}
