package io.actormesh.runtime.events.topic;

import io.actormesh.membership.NodeEntry;
import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.access.OperationAccess;
import io.actormesh.runtime.link.CallingNode;
import io.actormesh.runtime.policy.AccessPolicy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the topic's current access rules still allow a registered subscription. A
 * subscription is allowed if its service could register it from any node that runs its relay.
 * Thread-safe.
 */
final class SubscriberAccess {

  /** The decisions by subscription, which are valid for one policy and one registry snapshot. */
  private record Decisions(
      AccessPolicy policy, RegistrySnapshot registry, Map<String, Boolean> allowed) {}

  private final String topic;
  private final TopicEnvironment node;
  private final OperationAccess subscribe;
  private volatile @Nullable Decisions cache;

  SubscriberAccess(String topic, TopicEnvironment node) {
    this.topic = topic;
    this.node = node;
    this.subscribe = node.access().of(topic, TopicProtocol.SUBSCRIBE);
  }

  boolean allows(String subscription) {
    AccessPolicy policy = node.policies().of(topic).current().access();
    RegistrySnapshot registry = node.registry().get();
    Decisions current = cache;
    if (current == null
        || !current.registry().equals(registry)
        || !current.policy().equals(policy)) {
      current = new Decisions(policy, registry, new ConcurrentHashMap<>());
      cache = current;
    }
    return current.allowed().computeIfAbsent(subscription, name -> decide(name, policy, registry));
  }

  /** A subscription without relays is not denied, because it has no node to decide about. */
  private boolean decide(String subscription, AccessPolicy policy, RegistrySnapshot registry) {
    String service = RelayProtocol.subscriberOf(subscription, topic);
    return registry.instances(subscription).isEmpty()
        || registry.instances(subscription).stream()
            .map(ServiceInstance::node)
            .anyMatch(relay -> subscribe.mayAllowService(policy, asCaller(relay), service));
  }

  private static CallingNode asCaller(NodeEntry entry) {
    return new CallingNode(entry.node().name(), entry.id().address(), entry.id().incarnation());
  }

  /** Returns the message for a subscription that is not allowed. */
  String describeDenial(String subscription) {
    return "The subscription "
        + subscription
        + " receives no messages, because the access rules of the topic do not allow it. To deliver"
        + " its backlog, add { allow = [\"service:"
        + RelayProtocol.subscriberOf(subscription, topic)
        + "\"], operations = [subscribe] } to them. To discard it, retire the subscription.";
  }
}
