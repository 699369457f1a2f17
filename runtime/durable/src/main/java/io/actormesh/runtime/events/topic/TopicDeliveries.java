package io.actormesh.runtime.events.topic;

import io.actormesh.membership.RegistrySnapshot;
import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.EventProcessor;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Runs a consumer for each registered subscription of a topic whose relay is in the registry and
 * that the access rules allow. While a subscriber is down or denied, its messages therefore
 * accumulate without failed attempts, delivery resumes without a backoff, and an operator can
 * remove the subscription. Not thread-safe.
 */
final class TopicDeliveries {

  private final String topic;
  private final TopicEnvironment node;
  private final SubscriberAccess access;
  private final Map<String, CompletableFuture<?>> running = new HashMap<>();
  private final Map<String, CompletableFuture<?>> stopping = new HashMap<>();

  /** The contracts by subscription. They are reused, because the node caches a client for each. */
  private final Map<String, ServiceContract<RelayProtocol.Command>> contracts = new HashMap<>();

  private final Map<String, ConsumerSettings> applied = new HashMap<>();

  TopicDeliveries(String topic, TopicEnvironment node, SubscriberAccess access) {
    this.topic = topic;
    this.access = access;
    this.node = node;
  }

  /** Starts and stops consumers. Blocks, but queries the database only if a relay has none. */
  void update(RegistrySnapshot registry, ConsumerStore store) {
    Set<String> relays =
        registry.services().stream()
            .filter(service -> RelayProtocol.isSubscriptionName(service, topic))
            .filter(access::allows)
            .collect(Collectors.toSet());
    for (String name : List.copyOf(running.keySet())) {
      if (!relays.contains(name) || !settings(registry, name).equals(applied.get(name))) {
        applied.remove(name);
        running.remove(name);
        stopping.put(name, node.consumers().stop(name).toCompletableFuture());
      }
    }
    // A consumer that failed to start has logged the reason, and is started again.
    running.values().removeIf(CompletableFuture::isCompletedExceptionally);
    stopping.values().removeIf(CompletableFuture::isDone);
    // A relay on a starting node would only cause failed attempts.
    List<String> waiting =
        relays.stream()
            .filter(name -> !running.containsKey(name) && !stopping.containsKey(name))
            .filter(name -> registry.instances(name).stream().anyMatch(ServiceInstance::selectable))
            .toList();
    if (waiting.isEmpty()) {
      return;
    }
    for (RegisteredConsumer consumer : store.consumers()) {
      if (consumer.source().service().equals(topic) && waiting.contains(consumer.name())) {
        start(settings(registry, consumer.name()));
      }
    }
  }

  private ConsumerSettings settings(RegistrySnapshot registry, String name) {
    return RelayLabels.settings(name, topic, registry.instances(name));
  }

  private void start(ConsumerSettings settings) {
    String name = settings.name();
    applied.put(name, settings);
    RelayCalls processor =
        new RelayCalls(
            node.clients(),
            contracts.computeIfAbsent(name, RelayProtocol::contract),
            settings.timeout());
    // The consumer stops only at the next update, but a denial applies to the next message.
    EventProcessor guarded =
        batch ->
            access.allows(name)
                ? processor.process(batch)
                : CompletableFuture.failedStage(
                    new IllegalStateException(access.describeDenial(name)));
    CompletableFuture<?> added = node.consumers().add(settings, guarded).toCompletableFuture();
    running.put(name, added);
  }
}
