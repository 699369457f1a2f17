package io.actormesh.runtime.check;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import io.actormesh.runtime.state.WorkflowIndex;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/** Finds event consumers that have failing keys, have an old backlog or do not run. */
final class StalledConsumers {

  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  private StalledConsumers() {}

  static Stream<MeshFinding> of(MeshSnapshot snapshot) {
    if (MissingMajority.affectsObserver(snapshot)) {
      // No consumer runs without a majority, and the advice to retire one would discard its
      // backlog.
      return Stream.empty();
    }
    return Stream.concat(
        snapshot.consumers().missing().entrySet().stream()
            .filter(failure -> DatabaseOutage.of(snapshot).findAny().isEmpty())
            .map(StalledConsumers::unchecked),
        snapshot.consumers().consumers().stream()
            .map(Registered::status)
            .flatMap(consumer -> of(consumer, consumer.oldestPendingAge(snapshot.now()))));
  }

  private static MeshFinding unchecked(Map.Entry<String, String> failure) {
    return new MeshFinding(
        FindingCode.WARNING,
        Severity.WARNING,
        "database of node " + failure.getKey(),
        "Failed to check the backlogs of consumers: " + failure.getValue(),
        "Check the node and its database, and run the check again.");
  }

  private static Stream<MeshFinding> of(ConsumerStatus consumer, Duration age) {
    if (consumer.runningOn().isEmpty()) {
      return Stream.of(notRunning(consumer));
    }
    if (consumer.paused()) {
      return Stream.of(
          new MeshFinding(
              FindingCode.CONSUMER_STOPPED,
              Severity.WARNING,
              about(consumer),
              "The consumer is paused, with a backlog of "
                  + count(consumer.pendingEvents(), "event")
                  + ".",
              "Run: meshctl consumers resume " + consumer.name()));
    }
    boolean old = age.compareTo(MAX_AGE) > 0;
    Stream.Builder<MeshFinding> findings = Stream.builder();
    // StuckWorkflows reports the failing steps of a workflow, which also explain an old backlog.
    boolean failingSteps = consumer.instances() != null && consumer.parkedKeys() > 0;
    if (consumer.parkedKeys() > 0 && !failingSteps) {
      findings.add(failingKeys(consumer));
    }
    if (old && !failingSteps) {
      findings.add(oldBacklog(consumer, age));
    }
    if (!consumer.missingOn().isEmpty()) {
      // This is normal while a rolling update adds or removes the consumer.
      findings.add(partlyRunning(consumer, old ? Severity.WARNING : Severity.INFO));
    }
    return findings.build();
  }

  private static MeshFinding notRunning(ConsumerStatus consumer) {
    WorkflowIndex.Counts instances = consumer.instances();
    if (instances != null) {
      return new MeshFinding(
          FindingCode.CONSUMER_STOPPED,
          Severity.WARNING,
          "workflow " + consumer.service(),
          "No node hosts the workflow, which has "
              + count(instances.running() + instances.failed(), "unfinished instance")
              + ".",
          "Deploy a release that hosts the workflow. To abandon its instances without compensation, run: meshctl consumers retire "
              + consumer.name());
    }
    return new MeshFinding(
        FindingCode.CONSUMER_STOPPED,
        Severity.WARNING,
        about(consumer),
        "The consumer is registered, but no node runs it. Each new event of "
            + consumer.service()
            + " adds to its backlog of "
            + count(consumer.pendingEvents(), "event")
            + ".",
        "Deploy a release that declares the consumer. If it is no longer needed, run: meshctl"
            + " consumers retire "
            + consumer.name());
  }

  private static MeshFinding partlyRunning(ConsumerStatus consumer, Severity severity) {
    return new MeshFinding(
        FindingCode.CONSUMER_STOPPED,
        severity,
        about(consumer),
        "The consumer does not run on "
            + String.join(", ", consumer.missingOn())
            + ", so the events of the keys there stay pending.",
        "Declare the consumer on every node that hosts " + consumer.service() + ".");
  }

  private static MeshFinding failingKeys(ConsumerStatus consumer) {
    return new MeshFinding(
        FindingCode.FAILING_KEYS,
        Severity.WARNING,
        about(consumer),
        "Delivery is failing for "
            + count(consumer.parkedKeys(), "key")
            + " of "
            + consumer.service()
            + ". The later events of a failing key wait.",
        "Fix the cause, or skip the event. To list the keys and their errors, run: meshctl"
            + " consumers show "
            + consumer.name());
  }

  private static MeshFinding oldBacklog(ConsumerStatus consumer, Duration age) {
    // The limits of a lane delay its jobs by design.
    boolean inLanes = consumer.lanes() != null && consumer.lanes().waiting() > 0;
    return new MeshFinding(
        FindingCode.BACKLOG,
        inLanes ? Severity.INFO : Severity.WARNING,
        about(consumer),
        "The backlog is "
            + count(consumer.pendingEvents(), "event")
            + ", and the oldest has been pending for "
            + age.toMinutes()
            + " minutes.",
        consumer.parkedKeys() > 0
            ? "Resolve the failing keys first."
            : inLanes
                ? "To see the lanes with their limits and pauses, run: meshctl lanes list "
                    + consumer.name()
                : "If the backlog is not shrinking, speed up the handler or raise the consumer's"
                    + " concurrency.");
  }

  private static String about(ConsumerStatus consumer) {
    return "consumer " + consumer.name();
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
