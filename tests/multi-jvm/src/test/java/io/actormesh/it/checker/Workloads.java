package io.actormesh.it.checker;

import io.actormesh.testkit.jvm.JvmNode;
import java.util.ArrayList;
import java.util.List;

/** The workloads of a run. A failure of one becomes its verdict, and does not affect the others. */
final class Workloads implements AutoCloseable {

  /** The number of requests that are in flight when a fault hits. */
  private static final int MIN_IN_FLIGHT = 2;

  /** A call of a hook. */
  interface Hook {
    void call(Workload workload) throws Exception;
  }

  private final Run run;
  private final Verdicts verdicts;
  private final List<Workload> all = new ArrayList<>();

  Workloads(Run run, Verdicts verdicts) {
    this.run = run;
    this.verdicts = verdicts;
  }

  /** Creates a workload, and adds its settings to those of the nodes. */
  void add(Class<? extends Workload> type) throws ReflectiveOperationException {
    Workload workload = type.getConstructor(Run.class).newInstance(run);
    all.add(workload);
    run.files().append(CheckerNode.SETTINGS, workload.settings());
  }

  /** Calls a hook of the workloads that have not failed, and waits for all of them. */
  void call(Hook hook) throws Exception {
    call(all.stream().filter(each -> !verdicts.hasFailed(progressOf(each))).toList(), hook);
  }

  /** Calls a hook of all workloads, including those that have failed. */
  void callAll(Hook hook) throws Exception {
    call(all, hook);
  }

  private void call(List<Workload> workloads, Hook hook) throws Exception {
    run.inParallel(
        workloads.stream()
            .<Run.Action>map(each -> () -> verdicts.check(progressOf(each), () -> hook.call(each)))
            .toList());
  }

  /** Lets the workloads stage their work, and returns while requests are in flight. */
  void interrupt(Fault fault, List<JvmNode> victims) throws Exception {
    call(workload -> workload.interrupt(fault, victims));
    Run.await(
        "requests in flight",
        () -> {
          all.forEach(Workload::wakeClients);
          return run.client().inFlight() >= MIN_IN_FLIGHT;
        });
  }

  private static String progressOf(Workload workload) {
    return workload.name() + " makes progress after every fault";
  }

  @Override
  public void close() {
    all.forEach(Workload::close);
  }
}
