package io.actormesh.it.workloads;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.fixtures.Cart.Contents;
import io.actormesh.fixtures.Ledger.Balance;
import io.actormesh.fixtures.Ledger.Posted;
import io.actormesh.it.workloads.CartWorkload.Addition;
import io.actormesh.it.workloads.GroupCommitWorkload.Write;
import io.actormesh.it.workloads.SingletonWorkload.Lifetime;
import io.actormesh.it.workloads.WorkflowWorkload.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that each workload's verifier accepts a correct history, and detects each violation. */
class WorkloadVerifiersTest {

  @Test
  void everyVerifierRejectsAnEmptyHistory() {
    assertThat(
            List.of(
                TransferWorkload.violations("REMINDER", Map.of("payer", 1L), Map.of("payer", 1L)),
                GroupCommitWorkload.violations(List.of(), Map.of("ann", Balance.EMPTY)),
                CartWorkload.violations(List.of(), new Contents(Map.of(), 0)),
                SingletonWorkload.violations(List.of()),
                ReplayWorkload.violations(Map.of()),
                WorkflowWorkload.violations(List.of()),
                WorkflowWorkload.keyViolations(List.of()),
                QueueWorkload.violations(List.of(), List.of())))
        .allSatisfy(violations -> assertThat(violations).hasSize(1));
  }

  @Test
  void transferMustTakeEffectOnce() {
    Map<String, Long> expected = Map.of("REMINDER-1", 5L, "payer-1", -5L);
    Map<String, Long> twice = Map.of("REMINDER-1", 10L, "payer-1", -5L);

    assertThat(TransferWorkload.violations("payer", expected, twice)).isEmpty();
    assertThat(TransferWorkload.violations("REMINDER", expected, twice))
        .containsExactly("REMINDER-1 has 10 instead of 5");
  }

  @Test
  void repliesAndStateMustFollowOneOrder() {
    Posted first = new Posted("a", 5);
    Posted second = new Posted("b", -2);
    Balance one = Balance.EMPTY.after(first);
    Balance two = one.after(second);
    List<Write> writes = List.of(new Write("ann", second, two), new Write("ann", first, one));
    List<Write> sharedReply = List.of(new Write("ann", first, two), new Write("ann", second, two));

    assertThat(GroupCommitWorkload.violations(writes, Map.of("ann", two))).isEmpty();
    assertThat(GroupCommitWorkload.violations(writes, Map.of("ann", one))).hasSize(1);
    assertThat(GroupCommitWorkload.violations(sharedReply, Map.of("ann", two))).hasSize(1);
  }

  @Test
  void cartMayLackOnlyUnacknowledgedItems() {
    List<Addition> added = List.of(new Addition("c", "a", true), new Addition("c", "b", false));

    assertThat(CartWorkload.violations(added, new Contents(Map.of("a", 1), 1))).isEmpty();
    assertThat(CartWorkload.violations(added, new Contents(Map.of("a", 1, "b", 1), 2))).isEmpty();
    assertThat(
            List.of(
                new Contents(Map.of("b", 1), 1),
                new Contents(Map.of("a", 2), 1),
                new Contents(Map.of("a", 1, "x", 1), 2),
                new Contents(Map.of("a", 1), 2)))
        .allSatisfy(wrong -> assertThat(CartWorkload.violations(added, wrong)).hasSize(1));
  }

  @Test
  void singletonMustStartAfterItsPredecessorWithAHigherToken() {
    Lifetime first = new Lifetime(1, 7, 100, 200);

    assertThat(SingletonWorkload.violations(List.of(new Lifetime(2, 8, 200, 300), first)))
        .isEmpty();
    assertThat(List.of(new Lifetime(2, 8, 199, 300), new Lifetime(2, 7, 200, 300)))
        .allSatisfy(
            next -> assertThat(SingletonWorkload.violations(List.of(first, next))).hasSize(1));
  }

  @Test
  void walletMustHaveEachNoteOnce() {
    List<String> notes =
        List.of(
            "welcome",
            "debit declined",
            "credit",
            "bonus",
            "right",
            "left",
            "charge",
            "card declined");
    List<String> twice = new ArrayList<>(notes);
    twice.add("credit");

    assertThat(ReplayWorkload.violations(Map.of(1, notes))).isEmpty();
    assertThat(ReplayWorkload.violations(Map.of(1, twice, 2, notes.subList(1, 8)))).hasSize(2);
  }

  @Test
  void orderMustEndInAgreementWithItsEffects() {
    assertThat(
            WorkflowWorkload.violations(
                List.of(
                    order("SHIPPED-1", "COMPLETED", "ann", "reserve", "charge", "ship"),
                    order("CANCELED-2", "COMPENSATED", "", "reserve", "release"))))
        .isEmpty();
    assertThat(
            List.of(
                order("SHIPPED-1", "RUNNING", "ann", "reserve", "charge", "ship"),
                order("SHIPPED-1", "COMPLETED", "", "reserve", "charge", "ship"),
                order("SHIPPED-1", "COMPLETED", "ann", "reserve", "charge", "charge", "ship"),
                order("CANCELED-2", "COMPENSATED", "", "reserve", "charge", "release"),
                order("DOWN-3", "COMPENSATED", "", "reserve", "charge", "release")))
        .allSatisfy(wrong -> assertThat(WorkflowWorkload.violations(List.of(wrong))).hasSize(1));
  }

  @Test
  void stepMustHaveOneKeyOfItsOwn() {
    assertThat(keyViolations("a", "b", "b")).isEmpty();
    assertThat(keyViolations("a", "b", "c")).hasSize(1);
    assertThat(keyViolations("a", "a", "a")).hasSize(1);
    assertThat(keyViolations("a", "", "")).hasSize(1);
  }

  @Test
  void jobMustSucceedWithOneKey() {
    List<String> jobs = List.of("j");

    assertThat(QueueWorkload.violations(jobs, List.of(job("a", false), job("a", true)))).isEmpty();
    assertThat(QueueWorkload.violations(jobs, List.of(job("a", false)))).hasSize(1);
    assertThat(QueueWorkload.violations(jobs, List.of(job("a", false), job("b", true)))).hasSize(1);
  }

  @Test
  void arrivalsAreCountedInTheBusiestPeriod() {
    List<Receiver.Request> requests =
        LongStream.of(0, 1_500, 2_000, 2_500, 2_501)
            .mapToObj(millis -> new Receiver.Request("quiet", "j", "a", 1, millis, true))
            .toList();

    assertThat(QueueWorkload.busiestPeriod(requests, Duration.ofSeconds(1)))
        .isEqualTo(requests.subList(1, 4));
    assertThat(QueueWorkload.busiestPeriod(List.of(), Duration.ofSeconds(1))).isEmpty();
  }

  private static Outcome order(String id, String phase, String approver, String... effects) {
    List<Partner.Request> requests =
        List.of(effects).stream().map(it -> new Partner.Request(id, it, id + it, 1)).toList();
    return new Outcome(id, phase, approver, List.of(effects), requests);
  }

  private static List<String> keyViolations(String reserve, String charge, String retry) {
    List<Partner.Request> requests =
        List.of(
            new Partner.Request("o", "reserve", reserve, 1),
            new Partner.Request("o", "charge", charge, 1),
            new Partner.Request("o", "charge", retry, 2));
    return WorkflowWorkload.keyViolations(List.of(new Outcome("o", "", "", List.of(), requests)));
  }

  private static Receiver.Request job(String key, boolean accepted) {
    return new Receiver.Request("quiet", "j", key, 1, 0, accepted);
  }
}
