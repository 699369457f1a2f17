package io.actormesh.runtime.workflow;

import static io.actormesh.runtime.workflow.Journal.call;
import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.workflow.Journal.Order;
import io.actormesh.runtime.workflow.WorkflowInstance.Outcome;
import io.actormesh.runtime.workflow.WorkflowInstance.Task;
import io.actormesh.runtime.workflow.WorkflowProtocol.Inspection;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JournalFormatTest {

  private static Journal withSteps(int count) {
    return new Journal(
        IntStream.range(0, count).mapToObj(i -> call("step-" + i)).toArray(PlannedStep[]::new));
  }

  /** Runs all steps, rejects the last one, and compensates the others. */
  private static Journal compensated(int steps) {
    Journal journal = withSteps(steps).start();
    IntStream.range(1, steps).forEach(i -> journal.succeed());
    journal.report(Outcome.REJECTED, null);
    for (int i = steps - 2; i >= 0; i--) {
      assertThat(journal.status()).isEqualTo("COMPENSATING step-" + i);
      journal.succeed();
    }
    assertThat(journal.status()).isEqualTo("COMPENSATED");
    return journal;
  }

  private static int snapshotBytes(Journal journal) {
    return journal.codecOf(WorkflowInstance.class).encode(journal.instance).length;
  }

  private static UUID seedOf(Journal journal) {
    return journal.instance.seed().orElseThrow();
  }

  @Test
  void journalAndSnapshotGrowInProportionToTheSteps() {
    Journal small = compensated(20);
    Journal large = compensated(200);

    assertThat(large.bytes).isLessThan(11 * small.bytes);
    assertThat(snapshotBytes(large)).isLessThan(11 * snapshotBytes(small));
  }

  @Test
  void stateIsStoredOnlyIfItHasChanged() {
    Journal journal = withSteps(3).start(new Order("a", 1));

    journal.report(Outcome.SUCCEEDED, new Order("a", 1));
    assertThat(journal.lastMove().state()).isEmpty();
    journal.report(Outcome.SUCCEEDED, new Order("b", 1));

    assertThat(journal.state().note()).isEqualTo("b");
  }

  @Test
  void stepThatHasGivenUpIsSettledBeforeTheEarlierStepsAreCompensated() {
    Journal journal = withSteps(3).start();
    journal.succeed();

    journal.report(Outcome.UNKNOWN, null);

    assertThat(journal.position().todo())
        .containsExactly(new Task("step-1", Task.Kind.SETTLE), new Task("step-0", Task.Kind.UNDO));
  }

  @Test
  void repeatOfALostStartHasTheSameSeed() {
    Journal later = withSteps(2);
    later.advance(ofDays(1));

    assertThat(seedOf(later.start())).isEqualTo(seedOf(withSteps(1).start()));
  }

  @Test
  void seedDependsOnTheIdTheInputAndTheSequenceNumber() {
    Journal otherId = withSteps(1);
    otherId.id = "o-2";
    Journal reused = withSteps(1).start();
    UUID first = seedOf(reused);
    reused.store(new WorkflowEvent.Expired());

    assertThat(first)
        .isNotIn(
            seedOf(otherId.start()),
            seedOf(reused.start()),
            seedOf(withSteps(1).start(new Order("", 1))));
  }

  @Test
  void seedOfARecordedStartDoesNotChangeBetweenReleases() {
    assertThat(seedOf(withSteps(1).start(new Order("gift", 3))))
        .hasToString("2d26f36d-238e-8d4f-ab0b-d2128d65abfc");
  }

  @Test
  void instanceInFormat1GetsTheSeedOfItsStartWithItsNextMove() {
    Journal journal = withSteps(3).startInFormat1(new Order("", 0));
    assertThat(journal.instance.seed()).isEmpty();

    journal.report(Outcome.SUCCEEDED, new Order("changed", 1));
    journal.succeed();

    assertThat(seedOf(journal)).isEqualTo(seedOf(withSteps(3).start()));
    assertThat(journal.lastMove().seed()).isEmpty();
    assertThat(journal.status()).isEqualTo("RUNNING step-2");
  }

  @Test
  void briefInspectionHasOnlyTheCurrentTask() {
    Journal journal = withSteps(200).start();
    journal.succeed();

    Inspection brief =
        new InstanceViews(journal.plan).inspect(journal.instance, true).orElseThrow();

    assertThat(brief.todo()).containsExactly(new Task("step-1", Task.Kind.STEP));
    assertThat(brief.history()).isEmpty();
    assertThat(brief.state()).isEmpty();
  }

  @Test
  void inspectionOmitsTheOldestEntriesOfALongHistory() {
    Journal journal = withSteps(200).start();
    for (int i = 0; i < 200; i++) {
      journal.decide(
          it ->
              it.report(
                  journal.turn(), Outcome.SUCCEEDED, "€".repeat(2_000), "", Optional.empty()));
    }

    Inspection full =
        new InstanceViews(journal.plan).inspect(journal.instance, false).orElseThrow();

    assertThat(journal.codecOf(Inspection.class).encode(full).length).isLessThan(100_000);
    assertThat(full.history()).hasSize(200 - full.omitted());
    assertThat(full.history().get(199 - full.omitted()).task().step()).isEqualTo("step-199");
  }
}
