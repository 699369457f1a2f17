package io.actormesh.runtime.node.port;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.router.KeyHash;
import io.actormesh.router.RoutedCall;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated call that is used to explain a routing decision. It is never sent.
 *
 * @param attributes the attributes of the call: {@code operation}, {@code caller}, {@code
 *     identity}, {@code entity-key}, {@code header:<name>}, {@code argument:<field>} and {@code
 *     session}
 * @param groups tests whether this node, which acts as the caller, belongs to a group
 * @param keyAttribute the call attribute that the service's policy uses as the load balancing key
 */
record HypotheticalCall(
    long nowNanos,
    Map<String, String> attributes,
    Predicate<String> groups,
    Optional<CallAttribute> keyAttribute)
    implements RoutedCall {

  @Override
  public boolean tried(Endpoint endpoint) {
    return false;
  }

  @Override
  public long key() {
    return keyAttribute.map(attribute -> attribute.hash(this)).orElse(0L);
  }

  @Override
  public String operation() {
    return attributes.getOrDefault("operation", "");
  }

  @Override
  public String caller() {
    return attributes.getOrDefault("caller", "");
  }

  @Override
  public @Nullable String identity() {
    return attributes.get("identity");
  }

  @Override
  public long session() {
    String session = attributes.get("session");
    return session == null ? 0 : KeyHash.of(session);
  }

  @Override
  public @Nullable String entityKey() {
    return attributes.get("entity-key");
  }

  @Override
  public boolean from(String group) {
    return groups.test(group);
  }

  @Override
  public @Nullable String header(String name) {
    return attributes.get("header:" + name);
  }

  @Override
  public @Nullable Object argument(String path) {
    return attributes.get("argument:" + path);
  }
}
