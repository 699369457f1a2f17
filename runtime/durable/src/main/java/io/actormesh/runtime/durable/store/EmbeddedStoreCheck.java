package io.actormesh.runtime.durable.store;

import io.actormesh.runtime.durable.DurableNode;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * Rejects a node that has no database URL, if its mesh has stored one of its services in a shared
 * database. The node's embedded database would show the entities without their state.
 */
public final class EmbeddedStoreCheck {

  private EmbeddedStoreCheck() {}

  /** Returns a stage that fails if the mesh remembers a database for one of the services. */
  public static CompletionStage<Done> run(DurableNode node, List<String> services) {
    String location = node.settings().state().toString();
    String replaces = node.settings().state().replacedDatabase();
    return new ReplicatedStoreRecords(node.system())
        .read()
        .thenApply(
            records -> {
              for (String service : services) {
                StoreRecord record = records.get(service);
                if (record != null && !record.identity().equals(replaces)) {
                  throw StoreVerifier.rejection(
                      Verdict.otherIdentity(service, location, record).message());
                }
              }
              return Done.getInstance();
            });
  }
}
