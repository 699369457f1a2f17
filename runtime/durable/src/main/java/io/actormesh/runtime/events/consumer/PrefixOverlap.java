package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.EventSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The check that no other service of this node writes events with the persistence ID prefix of a
 * consumed service. The database recognizes a service's events only by that prefix. Thread-safe.
 */
final class PrefixOverlap {
  private final ActorSystem<?> system;
  private final List<KeyedDefinition<?>> storing;
  private final Map<String, CompletionStage<Optional<String>>> prefixes = new ConcurrentHashMap<>();

  PrefixOverlap(ActorSystem<?> system, List<KeyedDefinition<?>> storing) {
    this.system = system;
    this.storing = storing;
  }

  /**
   * Starts the behaviors of the other services for sample keys, and compares their prefixes.
   *
   * @return a stage with {@code consumed}, which fails with an {@link IllegalArgumentException} if
   *     its consumers would receive the events of another service
   */
  CompletionStage<ConsumedService> check(ConsumedService consumed) {
    EventSource source = consumed.source();
    CompletionStage<?> checked = CompletableFuture.completedFuture(consumed);
    for (KeyedDefinition<?> service : storing) {
      String other = service.name();
      if (!other.equals(source.service())) {
        checked =
            checked
                .thenCompose(done -> prefixes.computeIfAbsent(other, name -> prefixOf(service)))
                .thenAccept(prefix -> prefix.ifPresent(it -> requireDistinct(source, other, it)));
      }
    }
    return checked.thenApply(done -> consumed);
  }

  /** Returns the prefix, or empty if it is unknown or the service does not use the journal. */
  private <C> CompletionStage<Optional<String>> prefixOf(KeyedDefinition<C> service) {
    return PersistenceIds.sample(system, service.name(), service.probe())
        .thenApply(
            sample ->
                Optional.of(sample.prefix())
                    .filter(it -> sample.setups().stream().allMatch(PrefixOverlap::usesJournal)))
        .exceptionally(unknown -> Optional.empty());
  }

  private static boolean usesJournal(PersistenceSetup setup) {
    return setup.isEventSourced()
        && ConsumedService.MESH_JOURNALS.contains(setup.journalPluginId());
  }

  private static void requireDistinct(EventSource source, String other, String prefix) {
    if (prefix.startsWith(source.idPrefix())) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The persistence ID prefix '%s' of %s overlaps with the prefix '%s' of %s, so the"
                  + " consumer would receive the events of both services. Use"
                  + " PersistenceId.of(type, key) with a different type for each service",
              source.idPrefix(),
              source.service(),
              prefix,
              other));
    }
  }
}
