package io.actormesh.router.cluster;

import io.actormesh.router.Endpoint;
import io.actormesh.router.NodeDecision;
import io.actormesh.router.RoutedCall;
import org.jspecify.annotations.Nullable;

/**
 * A call wrapper for which a random traffic split always chooses the same group, so that all parts
 * of an {@link Explanation} describe the same routing decision.
 */
final class FixedRandomCall implements RoutedCall {

  private final RoutedCall call;
  private final long randomValue;
  private @Nullable NodeDecision decision;

  FixedRandomCall(RoutedCall call, long randomValue) {
    this.call = call;
    this.randomValue = randomValue;
  }

  @Override
  public long session() {
    return call.session() == 0 ? randomValue : call.session();
  }

  @Override
  public long bound() {
    return call.bound();
  }

  @Override
  public long nowNanos() {
    return call.nowNanos();
  }

  @Override
  public boolean tried(Endpoint endpoint) {
    return call.tried(endpoint);
  }

  @Override
  public long key() {
    return call.key();
  }

  @Override
  public String operation() {
    return call.operation();
  }

  @Override
  public String caller() {
    return call.caller();
  }

  @Override
  public @Nullable String identity() {
    return call.identity();
  }

  @Override
  public @Nullable String header(String name) {
    return call.header(name);
  }

  @Override
  public @Nullable Object argument(String path) {
    return call.argument(path);
  }

  @Override
  public @Nullable String entityKey() {
    return call.entityKey();
  }

  @Override
  public @Nullable Object resolveEntityKey() {
    return call.resolveEntityKey();
  }

  @Override
  public boolean from(String group) {
    return call.from(group);
  }

  @Override
  public boolean repeatable() {
    return call.repeatable();
  }

  @Override
  public boolean mayLeaveCluster() {
    return call.mayLeaveCluster();
  }

  @Override
  public boolean hasStreams() {
    return call.hasStreams();
  }

  @Override
  public void onNodeDecision(NodeDecision decision) {
    this.decision = decision;
  }

  /** Returns the reasons for the last pick, in the order in which they apply. */
  String withLocality(String rule, String balancer) {
    if (decision == null) {
      return rule.isEmpty() ? balancer : rule;
    }
    return rule.isEmpty()
        ? decision.description()
            + (decision == NodeDecision.LOCAL ? "; otherwise " : "; therefore ")
            + balancer
        : rule + "; " + decision.description();
  }
}
