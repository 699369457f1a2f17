package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.node.parts.ConsulRegistrations;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.IngressPort;
import io.actormesh.runtime.node.parts.NodeParts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;

/** The drain steps of a running node. */
record NodeDrainSteps(NodeParts parts, FeatureHooks hooks, ConsulRegistrations registrations)
    implements DrainSteps {

  @Override
  public CompletionStage<?> announce() {
    // Consul's maintenance mode makes external clients stop using this node's ingress.
    return parts
        .membership()
        .drain()
        .thenCombine(registrations.drain(), (confirmed, ignored) -> confirmed);
  }

  @Override
  public CompletionStage<?> drainIngress() {
    return withIngress(IngressPort::drain);
  }

  @Override
  public CompletionStage<?> drainStreams(Duration timeout) {
    return parts.host().drainStreams(timeout);
  }

  @Override
  public CompletionStage<?> terminateIngress(Duration timeout) {
    CompletableFuture<Done> callers = new CompletableFuture<>();
    parts
        .plan()
        .container()
        .ifPresentOrElse(
            container ->
                container
                    .stopCallers()
                    .whenComplete((done, failure) -> callers.complete(Done.getInstance())),
            () -> callers.complete(Done.getInstance()));
    // A request that never ends must leave time for the handoffs.
    return withIngress(ingress -> ingress.terminate(timeout))
        .thenAcceptBoth(
            parts.timers().completeOnTimeout(callers, Done.getInstance(), timeout.dividedBy(2)),
            (closed, stopped) -> {});
  }

  @Override
  public CompletionStage<?> flushTells(Duration timeout) {
    return parts.clients().flushTells(timeout);
  }

  @Override
  public List<Function<Duration, CompletionStage<Done>>> featureDrains() {
    return hooks.drains;
  }

  @Override
  public CompletionStage<?> drainHost(Duration timeout) {
    return parts.overdueHandlers().await(parts.host().drain(timeout), timeout);
  }

  @Override
  public void stopShardRegions() {
    parts.durable().keyed.onDrained();
  }

  @Override
  public CompletionStage<?> drainLinks() {
    return parts.transport().drain();
  }

  @Override
  public CompletionStage<?> deregister() {
    return registrations.deregisterAll();
  }

  @Override
  public CompletionStage<?> flushTelemetry() {
    return parts.telemetry().flush();
  }

  @Override
  public void abort() {
    stopStatefulWork();
    parts.clients().close();
  }

  @Override
  public void stopStatefulWork() {
    hooks.removals.forEach(Runnable::run);
  }

  @Override
  public CompletionStage<Boolean> awaitSpareVote(Duration timeout) {
    return parts.membership().whenVoteIsSpare(timeout);
  }

  @Override
  public void stopWithoutLeaving() {
    parts.membership().stopWithoutLeaving();
  }

  private CompletionStage<Done> withIngress(Function<IngressPort, CompletionStage<Done>> step) {
    return parts
        .ports()
        .ingress()
        .map(step)
        .orElseGet(() -> CompletableFuture.completedFuture(Done.getInstance()));
  }
}
