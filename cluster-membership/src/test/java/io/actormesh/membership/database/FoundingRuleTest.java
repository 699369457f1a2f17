package io.actormesh.membership.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement.Stage;
import io.actormesh.membership.database.AnnouncementStore.Entry;
import io.actormesh.membership.database.FoundingRule.Decision;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FoundingRuleTest {

  private static final NodeId OTHER = new NodeId("10.0.0.1:7355", 1);

  private static final class NoStore implements AnnouncementStore {
    @Override
    public String releaseStatement(boolean arbiter) {
      return "DELETE";
    }

    @Override
    public Reply exchange(@Nullable Announcement own, boolean reads) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private static FoundingRule rule(int number, boolean arbiter) {
    return new FoundingRule(
        id(number),
        new DatabaseUse(
            new NoStore(), "db", "shop", arbiter, Set.of("cart"), Set.of("cart"), false, Set::of));
  }

  private static NodeId id(int number) {
    return new NodeId("laptop:" + number, number);
  }

  private static List<Entry> running(long renewal, boolean expired) {
    return List.of(
        new Entry(
            new Announcement(
                OTHER,
                "prod",
                Stage.RUNNING,
                true,
                Set.of("cart", "audit"),
                renewal,
                MeshProtection.NONE),
            expired,
            0));
  }

  @Test
  void renewalOfAMeshWithTheSameServiceRefusesTheFounderAndNamesThatMesh() {
    FoundingRule rule = rule(1, false);

    assertThat(rule.evaluate(running(1, false), false)).isInstanceOf(Decision.Wait.class);
    assertThat(rule.isCandidate()).isFalse();
    assertThat(rule.evaluate(running(2, false), false))
        .isInstanceOfSatisfying(
            Decision.Refuse.class,
            refusal -> {
              assertThat(refusal.problem())
                  .contains("'prod'", "10.0.0.1:7355", "runs cart on the database db");
              assertThat(refusal.fix())
                  .contains("MESH_STATE_URL", "actormesh.cluster.name to 'prod'", "MESH_ARBITER");
            });
  }

  @Test
  void crashedMeshDelaysItsSuccessorOnlyUntilItsAnnouncementHasExpired() {
    FoundingRule rule = rule(1, false);

    assertThat(rule.evaluate(running(1, false), false)).isInstanceOf(Decision.Wait.class);
    assertThat(rule.evaluate(running(1, false), false)).isInstanceOf(Decision.Wait.class);
    assertThat(rule.evaluate(running(1, true), false)).isEqualTo(FoundingRule.CHECKING);
    assertThat(rule.evaluate(running(1, true), true)).isEqualTo(FoundingRule.PROCEED);
  }

  @ParameterizedTest
  @CsvSource({
    "false, shop, false, RUNNING, cart, true",
    "false, shop, true, RUNNING, cart, true",
    "true, other, true, RUNNING, cart, true",
    "true, shop, false, RUNNING, order, true",
    "false, other, false, WITHOUT_MAJORITY, cart, true",
    "true, shop, true, RUNNING, cart, false",
    "false, shop, false, WITHOUT_MAJORITY, cart, false",
    "false, shop, true, RUNNING, order, false",
    "true, other, false, RUNNING, order, false",
    "false, shop, false, STOPPED, cart, false"
  })
  void onlyAMeshThatNoOtherRuleCoversIsARival(
      boolean ownArbiter,
      String mesh,
      boolean arbiter,
      Stage stage,
      String service,
      boolean rival) {
    Entry entry =
        new Entry(
            new Announcement(OTHER, mesh, stage, arbiter, Set.of(service), 1, MeshProtection.NONE),
            false,
            0);

    assertThat(rule(1, ownArbiter).evaluate(List.of(entry), true) instanceof Decision.Wait)
        .isEqualTo(rival);
  }

  @Test
  void exactlyOneOfSeveralConcurrentFoundersProceeds() {
    for (int seed = 0; seed < 500; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<FoundingRule> rules =
          IntStream.range(0, 3).mapToObj(number -> rule(number, false)).toList();
      Map<Integer, Entry> rows = new TreeMap<>();
      Map<Integer, Boolean> written = new TreeMap<>();
      Set<Integer> founders = new HashSet<>();
      for (int step = 0; step < 300; step++) {
        int number = random.nextInt(rules.size());
        FoundingRule rule = rules.get(number);
        // Other processes can act between the write and the read of an exchange.
        Boolean announced = written.remove(number);
        if (announced == null) {
          written.put(number, rule.isCandidate());
          Stage stage = rule.isCandidate() ? Stage.FOUNDING : Stage.STOPPED;
          rows.put(
              number,
              new Entry(
                  new Announcement(
                      id(number), "shop", stage, false, Set.of("cart"), step, MeshProtection.NONE),
                  false,
                  0));
        } else if (rule.evaluate(List.copyOf(rows.values()), announced)
            .equals(FoundingRule.PROCEED)) {
          founders.add(number);
        }
      }
      assertThat(founders).as("seed %d", seed).hasSize(1);
    }
  }
}
