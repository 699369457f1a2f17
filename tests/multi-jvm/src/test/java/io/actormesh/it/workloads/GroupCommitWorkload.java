package io.actormesh.it.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Ledger;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.fixtures.LedgerBehavior;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Concurrent transfers between three accounts, whose commands share commits. Functions replace an
 * {@code EventSourcedBehavior} in the update, and the behavior replaces them in the rollback.
 */
public final class GroupCommitWorkload extends Workload {

  private static final List<String> ACCOUNTS = List.of("ann", "bob", "eve");
  private static final int CONCURRENT_TRANSFERS = 8;
  private static final int FUNDS = 500;
  private static final String EVENTS = "event_journal where persistence_id like 'ledger|%'";

  public static final class Services implements Application {
    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      if (context.release() % 2 == 0) {
        Ledger.host(node);
      } else {
        LedgerBehavior.host(node, false);
      }
      node.expose(
          Ledger.CONTRACT,
          http ->
              http.status(Ledger.Overdrawn.class, 402)
                  .post("/ledger/post", Ledger.PostOnce.class)
                  .get("/ledger/{id}/balance", Ledger.Read.class));
    }
  }

  record Write(String account, Posted event, Balance reply) {}

  private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();
  private final AtomicInteger transfers = new AtomicInteger();
  private volatile boolean sharedCommit;

  public GroupCommitWorkload(Run run) {
    super(run);
  }

  @Override
  protected void start() throws Exception {
    for (String account : ACCOUNTS) {
      assertThat(post(account, new Posted("funds", FUNDS))).isTrue();
    }
    addClient(Duration.ofSeconds(5), this::transferConcurrently);
  }

  private void transferConcurrently(Random random) throws Exception {
    List<Run.Action> actions = new ArrayList<>();
    for (int i = 0; i < CONCURRENT_TRANSFERS; i++) {
      String name = "t" + transfers.incrementAndGet();
      int from = random.nextInt(3);
      int to = (from + random.nextInt(1, 3)) % 3;
      long cents = random.nextLong(1, 200);
      actions.add(
          () -> {
            if (post(ACCOUNTS.get(from), new Posted(name, -cents))) {
              assertThat(post(ACCOUNTS.get(to), new Posted(name, cents))).isTrue();
            }
          });
    }
    run.inParallel(actions);
  }

  /** Repeats a write until its outcome is known, and returns false if it was rejected. */
  private boolean post(String account, Posted event) throws Exception {
    Map<String, Object> body = Map.of("id", account, "name", event.name(), "cents", event.cents());
    Response response = run.client().sendUntilServed("POST", "/ledger/post", event.name(), body);
    if (response.status() == 402) {
      return false;
    }
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return acknowledged.add(new Write(account, event, response.as(Balance.class)));
  }

  @Override
  protected void before(Fault fault) throws SQLException {
    if (fault == Fault.RESTORE) {
      findSharedCommit();
    }
  }

  /** Ignores the transaction of the first event, which a restore shares with all earlier events. */
  private void findSharedCommit() throws SQLException {
    String groups =
        """
        (select 1 from %s
          and xmin::text <> (select xmin::text from event_journal order by ordering limit 1)
          group by persistence_id, xmin::text having count(*) > 1) groups
        """;
    sharedCommit = sharedCommit || run.deployment().database().count(groups.formatted(EVENTS)) > 0;
  }

  @Override
  protected void verify(Verdicts verdicts) throws Exception {
    Map<String, Balance> stored = new TreeMap<>();
    for (String account : ACCOUNTS) {
      String path = "/ledger/" + account + "/balance";
      stored.put(account, run.client().sendUntilOk("GET", path, "", "").as(Balance.class));
    }
    String guarantee = "Concurrent commands of an entity are stored and answered in one order";
    verdicts.verify(guarantee, () -> violations(List.copyOf(acknowledged), stored));
    verdicts.check(
        guarantee,
        () -> {
          assertThat(run.deployment().database().count(EVENTS)).isEqualTo(acknowledged.size());
          assertThat(stored.values().stream().mapToLong(Balance::cents).sum())
              .isEqualTo((long) ACCOUNTS.size() * FUNDS);
        });
    findSharedCommit();
    verdicts.check("Concurrent commands share commits", () -> assertThat(sharedCommit).isTrue());
  }

  /** Compares each reply and the final state with a model that applies the writes in turn. */
  static List<String> violations(List<Write> writes, Map<String, Balance> stored) {
    List<String> violations = new ArrayList<>();
    if (writes.size() <= stored.size()) {
      violations.add("No transfer was acknowledged");
    }
    stored.forEach(
        (account, balance) -> {
          Balance model = Balance.EMPTY;
          for (Write write :
              writes.stream()
                  .filter(each -> each.account().equals(account))
                  .sorted(Comparator.comparingLong(each -> each.reply().events()))
                  .toList()) {
            model = model.after(write.event());
            if (!write.reply().equals(model)) {
              violations.add(write + " should have had the reply " + model);
              return;
            }
          }
          if (!balance.equals(model)) {
            violations.add(account + " has " + balance + " instead of " + model);
          }
        });
    return violations;
  }
}
