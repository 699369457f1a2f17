package io.actormesh.it.checker;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.test.database.PostgresServer;
import io.actormesh.testkit.jvm.JvmNode;
import java.nio.file.Path;
import java.util.List;

/** Runs workloads on one mesh, injects the faults of a schedule, and collects the verdicts. */
final class Checker implements AutoCloseable {

  /** The size of the updated mesh, which survives the loss of a node because it has an arbiter. */
  private static final int UPDATED_NODES = 2;

  private final long startNanos = System.nanoTime();
  private final Verdicts verdicts = new Verdicts();
  private final List<Class<? extends Workload>> types;
  private final List<Fault> faults;
  private final String[] previousRelease;
  private final Deployment deployment;
  private final Run run;
  private final Workloads workloads;
  private final NodeFaults nodeFaults;
  private final DatabaseFaults databaseFaults;

  /**
   * Creates a checker, which starts nothing yet.
   *
   * @param previousRelease the JVM options of a node of the previous release
   */
  Checker(
      Schedule schedule,
      List<Class<? extends Workload>> types,
      String[] previousRelease,
      Path directory) {
    SharedFiles files = new SharedFiles(directory);
    this.types = types;
    this.faults = schedule.faults();
    this.previousRelease = previousRelease.clone();
    this.deployment = new Deployment(files, types.stream().map(Class::getName).toList());
    this.run = new Run(schedule, files, deployment);
    this.workloads = new Workloads(run, verdicts);
    this.nodeFaults = new NodeFaults(run, workloads);
    this.databaseFaults = new DatabaseFaults(run, workloads);
  }

  /** Runs the schedule. If a fault fails, the workloads are verified without the later faults. */
  Verdicts check() throws Exception {
    System.out.println("RESULT " + run.schedule());
    start();
    verdicts.check(
        "The mesh survives every fault",
        () -> {
          for (int step = 0; step < faults.size(); step++) {
            inject(step);
          }
          assertThat(deployment.nodes()).allMatch(JvmNode::alive);
        });
    workloads.callAll(Workload::stopClients);
    workloads.callAll(Workload::finish);
    // A pending redelivery could still repeat an effect, so the verifiers wait for it.
    verdicts.check(
        "No event stays pending",
        () -> Run.await("an empty backlog", () -> run.client().pendingEvents("") == 0));
    report("the work has ended");
    verdicts.verify("No request fails while nodes drain and join", run.client()::forbiddenFailures);
    workloads.callAll(workload -> workload.verify(verdicts));
    if (verdicts.hasFailures()) {
      System.out.println(deployment.logs() + "\n----- PostgreSQL\n" + deployment.database().log());
      if (!deployment.nodes().isEmpty()) {
        report("consumers: " + run.client().consumers("GET", "").body());
      }
    }
    return verdicts;
  }

  private void start() throws Exception {
    for (Class<? extends Workload> type : types) {
      workloads.add(type);
    }
    deployment.databases().use(PostgresServer.start(), faults.contains(Fault.FAILOVER));
    if (faults.contains(Fault.UPDATE)) {
      deployment.useRelease(1, previousRelease);
    } else {
      deployment.useRelease(2);
    }
    deployment.startMesh(run.schedule().initialNodes(), true);
    nodeFaults.awaitVoters();
    report("started " + deployment.nodes());
    workloads.call(Workload::start);
    workloads.call(Workload::awaitProgress);
    report("the workloads are running");
  }

  private void inject(int step) throws Exception {
    Fault fault = faults.get(step);
    if (fault == Fault.CRASH || fault == Fault.PAUSE || fault == Fault.DRAIN) {
      nodeFaults.ensureSpareNode();
    }
    workloads.call(workload -> workload.before(fault));
    run.client().forbidFailures(fault.isPlanned());
    Run.Action injection =
        () -> {
          report(fault + ": " + perform(step));
          workloads.call(workload -> workload.after(fault));
        };
    if (fault == Fault.RESTORE) {
      run.whileClientsPause(injection);
    } else {
      injection.run();
    }
    workloads.call(Workload::awaitProgress);
    run.client().forbidFailures(false);
    report(fault + " is over; failed requests so far: " + run.client().errors());
  }

  private String perform(int step) throws Exception {
    Fault fault = faults.get(step);
    return switch (fault) {
      case UPDATE -> {
        deployment.useRelease(deployment.release() + 1);
        yield nodeFaults.replaceAll(fault, UPDATED_NODES);
      }
      case ROLLBACK -> {
        deployment.useRelease(deployment.release() + 1, previousRelease);
        yield nodeFaults.replaceAll(fault, run.schedule().initialNodes());
      }
      case HELD_COMMIT, POISON_EVENTS -> "injected by the workloads";
      case JOIN_AND_CRASH -> nodeFaults.joinAndCrash();
      case CRASH -> nodeFaults.crash();
      case PAUSE -> nodeFaults.pause();
      case DRAIN -> nodeFaults.drain();
      case DATABASE_CRASH, DATABASE_RESTART -> databaseFaults.restart(fault);
      case FAILOVER -> databaseFaults.failOver();
      case RESTORE -> databaseFaults.restore(faults.lastIndexOf(Fault.FAILOVER) > step);
    };
  }

  private void report(String text) {
    long seconds = NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    System.out.println("Checker, %3d s, %s".formatted(seconds, text));
  }

  @Override
  public void close() {
    try (run) {
      workloads.close();
    }
  }
}
