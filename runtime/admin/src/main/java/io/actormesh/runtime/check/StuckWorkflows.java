package io.actormesh.runtime.check;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.WorkflowReport;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the workflows whose instances have failed, or have a failing or missing step. */
final class StuckWorkflows {

  private StuckWorkflows() {}

  /** Returns the findings, with or without the IDs of instances, which are application data. */
  static Stream<MeshFinding> of(MeshSnapshot snapshot, boolean detailed) {
    if (MissingMajority.affectsObserver(snapshot)) {
      return Stream.empty();
    }
    List<ConsumerStatus> workflows =
        snapshot.consumers().workflows().stream().map(ConsumerAdmin.Registered::status).toList();
    return Stream.concat(
        workflows.stream()
            // StalledConsumers reports a workflow whose steps do not run.
            .filter(it -> it.parkedKeys() > 0 && !it.paused() && !it.runningOn().isEmpty())
            .map(
                it ->
                    finding(it, snapshot.stuck().getOrDefault(it.service(), List.of()), detailed)),
        workflows.stream().flatMap(StuckWorkflows::failed));
  }

  /**
   * Failed instances are only information, because a queue has some whenever a receiver is gone.
   */
  private static Stream<MeshFinding> failed(ConsumerStatus consumer) {
    long failed = Objects.requireNonNull(consumer.instances()).failed();
    return failed == 0
        ? Stream.empty()
        : Stream.of(
            new MeshFinding(
                FindingCode.FAILED_INSTANCES,
                Severity.INFO,
                "workflow " + consumer.service(),
                "The last retry has failed for " + StalledConsumers.count(failed, "instance") + ".",
                "Retry or cancel them. To see the errors, run: meshctl workflows failed "
                    + consumer.service()));
  }

  private static MeshFinding finding(
      ConsumerStatus consumer, List<WorkflowReport> examples, boolean detailed) {
    String name = consumer.service();
    long stuck = Objects.requireNonNull(consumer.instances()).stuck();
    if (stuck == 0) {
      return new MeshFinding(
          FindingCode.STUCK_WORKFLOW,
          Severity.INFO,
          "workflow " + name,
          "A step has recently failed for "
              + StalledConsumers.count(consumer.parkedKeys(), "instance")
              + " and is being retried.",
          "To see the errors, run: meshctl workflows list " + name);
    }
    String named =
        detailed
            ? examples.stream()
                .map(it -> it.id().replaceAll("\\p{Cc}", "?") + " at " + position(it))
                .collect(Collectors.joining(", "))
            : examples.stream()
                .map(StuckWorkflows::position)
                .distinct()
                .collect(Collectors.joining(", "));
    String introduction =
        detailed ? stuck > examples.size() ? ", including " : ": " : ". The steps include ";
    return new MeshFinding(
        FindingCode.STUCK_WORKFLOW,
        Severity.WARNING,
        "workflow " + name,
        StalledConsumers.count(stuck, "instance")
            + (stuck == 1 ? " is" : " are")
            + " stuck at a step that is missing or keeps failing"
            + (named.isEmpty() ? "" : introduction + named)
            + ".",
        String.format(
            Locale.ROOT,
            "To see the errors, run 'meshctl workflows list %1$s --stuck'. Fix the cause, or deploy a release that has the missing step, and the instances continue. If you have performed a step by hand, run 'meshctl workflows resolve %1$s <id> <step> succeeded'. To compensate the earlier steps instead, declare it 'rejected', which is not possible for a compensation, whose name is 'undo:<step>'.",
            name));
  }

  private static String position(WorkflowReport instance) {
    return instance.step().isEmpty()
        ? "an unknown step"
        : (instance.phase().equals("COMPENSATING") ? "'undo:" : "'") + instance.step() + "'";
  }
}
