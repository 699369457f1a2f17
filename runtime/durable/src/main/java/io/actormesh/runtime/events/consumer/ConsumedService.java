package io.actormesh.runtime.events.consumer;

import io.actormesh.runtime.events.delivery.LocalSource;
import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PartitionOwnership;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.EventSource;
import io.actormesh.runtime.state.StateDatabase;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A keyed service of this node whose behavior has been verified to be a source of events.
 *
 * @param eventTypes the stored types, or an empty list if an event adapter may produce other types
 */
record ConsumedService(
    EventSource source,
    LocalSource local,
    ConsumerStore store,
    List<Class<?>> eventTypes,
    boolean deletesEvents) {
  static final Set<String> MESH_JOURNALS = Set.of("", "jdbc-journal");
  private static final String JOURNAL_ADAPTERS = "jdbc-journal.event-adapters";

  /**
   * Inspects a service by starting its behavior for sample keys.
   *
   * @return a stage that fails with an {@link IllegalArgumentException} if the service or the
   *     database does not support consumers
   */
  static <C> CompletionStage<ConsumedService> inspect(
      ActorSystem<?> system,
      KeyedDefinition<C> definition,
      PartitionOwnership ownership,
      StateDatabase database) {
    String service = definition.name();
    Function<String, Behavior<C>> factory = definition.probe();
    return PersistenceIds.sample(system, service, factory)
        .thenApply(
            sample -> {
              sample.setups().forEach(setup -> requireMeshJournal(service, setup));
              EventDecoder decoder =
                  new EventDecoder(
                      database,
                      sample.setups(),
                      key -> PersistenceIds.setup(system, () -> factory.apply(key)));
              boolean adapted = decoder.hasAdapter() || hasJournalAdapters(system);
              return new ConsumedService(
                  new EventSource(service, sample.prefix(), ownership.partitions().partitions()),
                  new LocalSource(
                      () -> held(ownership), ownership::serves, ownership::epoch, decoder::decode),
                  database.consumers(),
                  adapted ? List.of() : definition.stored(),
                  sample.setups().get(0).deletesEvents());
            });
  }

  private static BitSet held(PartitionOwnership ownership) {
    return ownership.holdsLease() ? ownership.partitions().held() : new BitSet();
  }

  private static boolean hasJournalAdapters(ActorSystem<?> system) {
    var config = system.settings().config();
    return config.hasPath(JOURNAL_ADAPTERS) && !config.getConfig(JOURNAL_ADAPTERS).isEmpty();
  }

  private static void requireMeshJournal(String service, PersistenceSetup setup) {
    if (!setup.isEventSourced()) {
      throw new IllegalArgumentException(
          "The behavior of "
              + service
              + " is a DurableStateBehavior, which has no events (expected: an"
              + " EventSourcedBehavior)");
    }
    if (!MESH_JOURNALS.contains(setup.journalPluginId())) {
      throw new IllegalArgumentException(
          "The behavior of "
              + service
              + " uses the journal '"
              + setup.journalPluginId()
              + "' (expected: the journal of actormesh-state). Remove its journalPluginId");
    }
  }

  /** Throws if no event of this service can be an instance of a type. */
  void requireEventsOf(Class<?> type) {
    if (!eventTypes.isEmpty() && eventTypes.stream().noneMatch(each -> overlaps(each, type))) {
      throw new IllegalArgumentException(
          "No event of "
              + source.service()
              + " can be a "
              + type.getName()
              + " (expected: a subtype or supertype of one of "
              + eventTypes.stream().map(Class::getName).toList()
              + ")");
    }
  }

  private static boolean overlaps(Class<?> stored, Class<?> type) {
    if (stored.isAssignableFrom(type) || type.isAssignableFrom(stored)) {
      return true;
    }
    return stored.isSealed()
        ? Arrays.stream(stored.getPermittedSubclasses()).anyMatch(each -> overlaps(each, type))
        : stored.isInterface() && type.isInterface();
  }
}
