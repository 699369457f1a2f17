package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.keyed.KeyedDefinition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The services of this node that store state. Each is inspected only when it has started and a
 * consumer needs it, because the inspection runs the application's behavior factory. Thread-safe.
 */
final class ConsumerSources {
  private final Map<String, CompletableFuture<Supplier<CompletionStage<ConsumedService>>>> started =
      new ConcurrentHashMap<>();
  private final Map<String, CompletionStage<ConsumedService>> inspected = new ConcurrentHashMap<>();

  ConsumerSources(List<KeyedDefinition<?>> storing) {
    storing.forEach(service -> started.put(service.name(), new CompletableFuture<>()));
  }

  boolean contains(String service) {
    return started.containsKey(service);
  }

  boolean hasStarted(String service) {
    return contains(service) && whenStarted(service).isDone();
  }

  void onStarted(String service, Supplier<CompletionStage<ConsumedService>> inspection) {
    whenStarted(service).complete(inspection);
  }

  /** Returns a stage that completes after the service has started and has been inspected. */
  CompletionStage<ConsumedService> get(String service) {
    return inspected.computeIfAbsent(service, name -> whenStarted(name).thenCompose(Supplier::get));
  }

  private CompletableFuture<Supplier<CompletionStage<ConsumedService>>> whenStarted(
      String service) {
    var future = started.get(service);
    if (future == null) {
      throw new IllegalArgumentException(
          "service: " + service + " (expected: a keyed service of this node that stores events)");
    }
    return future;
  }
}
