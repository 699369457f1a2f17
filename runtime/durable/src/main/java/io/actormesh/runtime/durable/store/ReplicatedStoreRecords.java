package io.actormesh.runtime.durable.store;

import io.actormesh.membership.pekko.MeshReplicator;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.cluster.ddata.typed.javadsl.Replicator;

/**
 * The {@link StoreRecord}s of a mesh by service. They are kept in Distributed Data, so every member
 * holds them. This class is thread-safe.
 */
final class ReplicatedStoreRecords {

  private static final Key<LWWMap<String, String>> KEY = LWWMapKey.create("actormesh-stores");
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ActorSystem<?> system;

  ReplicatedStoreRecords(ActorSystem<?> system) {
    this.system = system;
  }

  /**
   * Reads the records from a majority of the members. Without a majority, it reads the local
   * replica, so that unreachable members do not prevent a host from starting.
   */
  CompletionStage<Map<String, StoreRecord>> read() {
    return get(new Replicator.ReadMajority(TIMEOUT))
        .thenCompose(
            response ->
                response instanceof Replicator.GetFailure<?>
                    ? get(Replicator.readLocal())
                    : CompletableFuture.completedFuture(response))
        .thenApply(ReplicatedStoreRecords::parse);
  }

  private CompletionStage<Replicator.GetResponse<LWWMap<String, String>>> get(
      Replicator.ReadConsistency consistency) {
    return AskPattern.ask(
        MeshReplicator.of(system),
        (ActorRef<Replicator.GetResponse<LWWMap<String, String>>> replyTo) ->
            new Replicator.Get<>(KEY, consistency, replyTo),
        TIMEOUT.multipliedBy(2),
        system.scheduler());
  }

  private static Map<String, StoreRecord> parse(
      Replicator.GetResponse<LWWMap<String, String>> response) {
    Map<String, StoreRecord> records = new HashMap<>();
    if (response instanceof Replicator.GetSuccess<LWWMap<String, String>> found) {
      found
          .dataValue()
          .getEntries()
          .forEach(
              (service, text) ->
                  StoreRecord.parse(text).ifPresent(record -> records.put(service, record)));
    }
    return records;
  }

  /** Sends a record to all members. Unreachable members receive it later by gossip. */
  void write(String service, StoreRecord record) {
    SelfUniqueAddress self = MeshReplicator.selfAddress(system);
    MeshReplicator.of(system)
        .tell(
            new Replicator.Update<LWWMap<String, String>>(
                KEY,
                LWWMap.empty(),
                new Replicator.WriteAll(TIMEOUT),
                system.ignoreRef(),
                records -> records.put(self, service, record.format())));
  }
}
