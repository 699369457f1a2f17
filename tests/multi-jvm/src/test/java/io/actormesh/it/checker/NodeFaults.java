package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.util.List;

/** The faults that stop nodes. Each method returns the evidence that its fault occurred. */
final class NodeFaults {

  private NodeFaults() {}

  /** Kills a node whose handlers have applied events without acknowledging them. */
  static String kill(Run run) throws IOException {
    List<JvmNode> nodes = run.deployment().nodes();
    // The victim must hold an account, because its handlers would otherwise have nothing to do.
    List<String> active =
        run.log().deliveries().stream()
            .filter(each -> each.handler().equals(CheckerNode.AUDIT))
            .filter(each -> each.account().startsWith("account"))
            .map(DeliveryLog.Delivery::node)
            .toList();
    List<JvmNode> candidates = nodes.stream().filter(n -> active.contains(n.name())).toList();
    JvmNode victim = candidates.get(run.random().nextInt(candidates.size()));
    List<String> names = List.of(victim.name());
    run.stallHandlers(names);
    run.deployment().kill(victim);
    run.deployment().addNode();
    return "%s exited with code 137; other nodes repeated its %d unacknowledged deliveries"
        .formatted(victim.name(), run.awaitRedelivery(names));
  }

  /** Replaces each node with a node of the same release. */
  static String rollingRestart(Run run) {
    return replaceNodes(run, () -> {});
  }

  /** Replaces each node with a node of the next release. */
  static String rollingUpdate(Run run) throws IOException {
    run.deployment().nextRelease();
    int release = run.deployment().release();
    String fromNow = CheckerNode.fromNow(release);
    String unavailable = FailureCode.VIEW_UNAVAILABLE.code();
    int unavailableBefore = run.client().errors(unavailable);
    int readsBefore = run.workload().viewReads();
    String replaced =
        replaceNodes(
            run,
            () -> {
              // From now on, the new consumers must also receive the writes of the old nodes.
              run.allowOmission(fromNow, run.workload().writeIds());
              run.awaitProgress();
            });
    run.awaitCondition(
        "deliveries to the new consumers",
        () ->
            !run.log().received(fromNow, "account0").isEmpty()
                && !run.log().received(CheckerNode.fromBeginning(release), "account0").isEmpty());
    int reads = run.workload().viewReads() - readsBefore;
    assertThat(reads).as("reads of the view during the update").isPositive();
    assertThat(run.client().errors(unavailable)).as(unavailable).isEqualTo(unavailableBefore);
    return "%s; two consumers and view version %d were added while the view answered %d reads"
        .formatted(replaced, release, reads);
  }

  private static String replaceNodes(Run run, Runnable afterFirstStart) {
    List<JvmNode> previous = run.deployment().nodes();
    for (int i = 0; i < previous.size(); i++) {
      run.deployment().addNode();
      if (i == 0) {
        afterFirstStart.run();
      }
      run.deployment().drain(previous.get(i));
    }
    List<JvmNode> current = run.deployment().nodes();
    assertThat(current).hasSameSizeAs(previous).doesNotContainAnyElementsOf(previous);
    return names(previous) + " drained and were replaced by " + names(current);
  }

  static List<String> names(List<JvmNode> nodes) {
    return nodes.stream().map(JvmNode::name).toList();
  }
}
