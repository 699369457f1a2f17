package io.actormesh.runtime.host.instance;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.limit.LimitedCall;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.policy.CallLimit;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An adapter that exposes an incoming call to the call limits of the serving node. Only the call's
 * header is available, not its message.
 */
final class InboundLimitedCall implements LimitedCall {

  private final InboundCall inbound;
  private final int flow;
  private final Supplier<Predicate<String>> groupLookup;
  private final List<CallLimit> limits;
  private final long admittedNanos;

  /**
   * The groups of the calling node. They are kept because they are needed again to release the
   * limits, and the node may have left the cluster by then.
   */
  private @Nullable Predicate<String> groups;

  /**
   * Creates the view of an incoming call.
   *
   * @param flow a hash that identifies the caller to which the call is attributed
   * @param groupLookup returns the {@linkplain #fixedGroups groups} of the calling node
   * @param limits the limits at the time of admission, which apply to this call until it completes
   *     even if the policy changes
   */
  InboundLimitedCall(
      InboundCall inbound,
      int flow,
      Supplier<Predicate<String>> groupLookup,
      List<CallLimit> limits,
      long nowNanos) {
    this.inbound = inbound;
    this.flow = flow;
    this.groupLookup = groupLookup;
    this.limits = limits;
    this.admittedNanos = nowNanos;
  }

  List<CallLimit> limits() {
    return limits;
  }

  @Override
  public int flow() {
    return flow;
  }

  @Override
  public Priority priority() {
    return inbound.priority();
  }

  @Override
  public long admittedNanos() {
    return admittedNanos;
  }

  @Override
  public long nowNanos() {
    return admittedNanos;
  }

  @Override
  public boolean tried(Endpoint endpoint) {
    return false;
  }

  @Override
  public long key() {
    return 0;
  }

  @Override
  public String operation() {
    return inbound.key().operation();
  }

  @Override
  public String caller() {
    return inbound.caller();
  }

  @Override
  public @Nullable String identity() {
    return inbound.identity();
  }

  @Override
  public @Nullable String header(String name) {
    return inbound.values().baggage().forRule(name);
  }

  @Override
  public Collection<String> headerNames() {
    return inbound.values().baggage().namesForRules();
  }

  @Override
  public boolean from(String group) {
    return fixedGroups().test(group);
  }

  @Override
  public Predicate<String> fixedGroups() {
    if (groups == null) {
      groups = groupLookup.get();
    }
    return groups;
  }
}
