package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.MeshCheck;
import io.actormesh.runtime.check.MeshFinding;
import io.actormesh.runtime.check.MeshSnapshot;
import io.actormesh.runtime.check.ServiceSnapshot;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.events.admin.WorkflowRequest;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs a mesh check by sampling the statistics of all nodes at least twice and comparing the
 * samples.
 */
final class MeshCheckRun {

  private static final Duration ROUND_INTERVAL = Duration.ofSeconds(1);
  private static final int MAX_ROUNDS = 8;

  /**
   * The maximum number of sampling rounds to wait for a link to connect or for an idle service to
   * receive a call.
   */
  private static final int MAX_IDLE_ROUNDS = 3;

  /**
   * The minimum number of calls needed to estimate a service's failure rate to within a few
   * percent.
   */
  private static final int MIN_SAMPLE_SIZE = 100;

  /** The maximum number of instances that the finding of a workflow names. */
  private static final int MAX_STUCK_INSTANCES = 5;

  private static final Duration STUCK_TIMEOUT = Duration.ofSeconds(3);

  private final MeshView mesh;
  private final MeshHistory history;
  private final Supplier<CompletionStage<MeshStats>> sampler;
  private final ConsumerAdmin consumers;
  private final Executor executor;

  MeshCheckRun(
      MeshView mesh,
      MeshHistory history,
      Supplier<CompletionStage<MeshStats>> sampler,
      ConsumerAdmin consumers,
      Executor executor) {
    this.consumers = consumers;
    this.mesh = mesh;
    this.history = history;
    this.sampler = sampler;
    this.executor = executor;
  }

  /**
   * The response body of {@code /mesh/v1/check}.
   *
   * @param nodes the number of nodes checked
   * @param services the number of services checked
   * @param findings the findings, most severe first
   */
  record Result(int nodes, int services, List<MeshFinding> findings) {}

  /** Runs the check, with or without the entity keys and stacks of warnings. */
  CompletionStage<Result> run(boolean detailed) {
    var unused = mesh.probeLinks();
    return sampler
        .get()
        .thenCompose(
            before ->
                scheduleRound(before, 1)
                    .thenCompose(this::addExternalFailures)
                    .thenCombine(consumers.list(), MeshSnapshot::withConsumers)
                    .thenCompose(this::addStuckInstances)
                    .thenApplyAsync(snapshot -> result(snapshot, detailed), executor));
  }

  /**
   * Adds examples of stuck instances. If that fails or is slow, the finding has only their number.
   */
  private CompletionStage<MeshSnapshot> addStuckInstances(MeshSnapshot snapshot) {
    Map<String, List<WorkflowReport>> stuck = new ConcurrentHashMap<>();
    CompletableFuture<?>[] requests =
        snapshot.consumers().workflows().stream()
            .filter(workflow -> workflow.status().parkedKeys() > 0)
            .map(
                workflow ->
                    consumers
                        .workflow(workflow, WorkflowRequest.list(true, "", MAX_STUCK_INSTANCES))
                        .thenAccept(
                            reply -> stuck.put(workflow.status().service(), reply.instances()))
                        .toCompletableFuture())
            .toArray(CompletableFuture<?>[]::new);
    return Timers.system()
        .completeOnTimeout(
            CompletableFuture.allOf(requests).handle((done, failure) -> true), false, STUCK_TIMEOUT)
        .thenApply(unused -> snapshot.withStuck(stuck));
  }

  private CompletionStage<MeshSnapshot> addExternalFailures(MeshSnapshot snapshot) {
    List<String> unhosted =
        snapshot.services().stream()
            .filter(service -> service.schemas().isEmpty() && !service.calls().failed().isEmpty())
            .map(ServiceSnapshot::name)
            .toList();
    if (unhosted.isEmpty()) {
      return CompletableFuture.completedStage(snapshot);
    }
    return history
        .failures(FailureFilter.ALL)
        .thenApplyAsync(
            page ->
                snapshot.withExternal(
                    ExternalEndpointFailures.of(unhosted, mesh::isExternal, page.failures())),
            executor);
  }

  private Result result(MeshSnapshot snapshot, boolean detailed) {
    List<MeshFinding> findings = MeshCheck.of(snapshot.withLost(history.lostNodes()), detailed);
    return new Result(snapshot.nodes().size(), snapshot.services().size(), findings);
  }

  private CompletionStage<MeshSnapshot> scheduleRound(MeshStats before, int round) {
    Executor delayedExecutor = Timers.system().delayedExecutor(ROUND_INTERVAL, executor);
    return CompletableFuture.supplyAsync(mesh::now, delayedExecutor)
        .thenCompose(
            requestedAt ->
                sampler
                    .get()
                    .thenComposeAsync(
                        after -> evaluate(before, after, requestedAt, round), executor));
  }

  private CompletionStage<MeshSnapshot> evaluate(
      MeshStats before, MeshStats after, Instant requestedAt, int round) {
    boolean connecting = round < MAX_IDLE_ROUNDS && mesh.probeLinks();
    MeshSnapshot snapshot =
        MeshSnapshots.of(mesh, before, after, requestedAt)
            .withDifferences(after.differences(NodeDiagnostics.MEMBERSHIP));
    boolean inconclusive =
        snapshot.services().stream()
            .filter(service -> service.calls().total() > 0 || round < MAX_IDLE_ROUNDS)
            .anyMatch(service -> needsMoreCalls(service, after));
    // Sampling stops if a node did not respond, because every further round would wait for the
    // request to that node to time out.
    return (connecting || inconclusive) && round < MAX_ROUNDS && after.missing().isEmpty()
        ? scheduleRound(before, round + 1)
        : CompletableFuture.completedStage(snapshot);
  }

  private static boolean needsMoreCalls(ServiceSnapshot service, MeshStats stats) {
    return service.calls().total() < MIN_SAMPLE_SIZE
        && (!service.calls().failed().isEmpty()
            || MeshSnapshots.hasRecentFailures(service.name(), stats))
        && !MeshCheck.isFailing(service);
  }
}
