package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.limit.LimitedCall;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A call whose message has not been read yet. Rules that depend on message fields do not match such
 * a call.
 *
 * @param groups tests whether this node belongs to a group that a rule names
 */
record PendingMessageCall(
    @Override String operation,
    CallOptions options,
    Predicate<String> groups,
    @Override long nowNanos)
    implements LimitedCall {

  @Override
  public long admittedNanos() {
    return nowNanos;
  }

  @Override
  public int flow() {
    return options.flow();
  }

  @Override
  public Priority priority() {
    return options.priority() == null ? Priority.NORMAL : options.priority();
  }

  @Override
  public @Nullable String route() {
    return options.route();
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
  public String caller() {
    return options.caller() == null ? "" : options.caller();
  }

  @Override
  public @Nullable String identity() {
    return options.identity();
  }

  @Override
  public @Nullable String header(String name) {
    return options.baggage().forRule(name);
  }

  @Override
  public Collection<String> headerNames() {
    return options.baggage().namesForRules();
  }

  @Override
  public @Nullable String entityKey() {
    return options.entityKey();
  }

  @Override
  public boolean from(String group) {
    return groups.test(group);
  }

  @Override
  public Predicate<String> fixedGroups() {
    return groups;
  }
}
