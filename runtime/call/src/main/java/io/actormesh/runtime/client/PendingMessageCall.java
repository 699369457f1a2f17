package io.actormesh.runtime.client;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A call whose message has not been read yet. Rules that depend on message fields do not match such
 * a call.
 *
 * @param groups tests whether this node belongs to a group that a rule names
 */
record PendingMessageCall(@Override String operation, CallOptions options, Predicate<String> groups)
    implements RoutedCall {

  @Override
  public long nowNanos() {
    return 0;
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
  public @Nullable String entityKey() {
    return options.entityKey();
  }

  @Override
  public boolean from(String group) {
    return groups.test(group);
  }
}
