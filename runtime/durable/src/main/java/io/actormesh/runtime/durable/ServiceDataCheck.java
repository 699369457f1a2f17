package io.actormesh.runtime.durable;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.durable.schema.ReleaseSchema;
import io.actormesh.runtime.durable.schema.SchemaHistory;
import io.actormesh.runtime.durable.schema.StoredValueSample;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.PrefixSample;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.state.StateSerializer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Checks that one starting service reads its stored data as it was written. It writes nothing. */
final class ServiceDataCheck {
  private static final int MAX_FINDINGS = 20;

  private final DurableNode node;
  private final KeyedDefinition<?> service;
  private final StateDatabase database;
  private final RenameCheck renames;
  private final List<StoredType> essential;

  ServiceDataCheck(
      DurableNode node,
      KeyedDefinition<?> service,
      StateDatabase database,
      RenameCheck renames,
      List<StoredType> essential) {
    this.node = node;
    this.service = service;
    this.database = database;
    this.renames = renames;
    this.essential = essential;
  }

  /**
   * Returns the schemas to record. The stage fails with a {@link StartRejectedException} if the
   * service must not start, and with another exception if the database fails.
   */
  CompletionStage<List<SchemaHistory>> run() {
    return supplyAsync(this::schemas, node.blocking()).thenCompose(this::check);
  }

  private List<ReleaseSchema> schemas() {
    return ReleaseSchema.of(service.contract(), node.state().typesOf(service.name()), essential);
  }

  private CompletionStage<List<SchemaHistory>> check(List<ReleaseSchema> schemas) {
    List<SchemaHistory> histories =
        schemas.stream()
            .map(schema -> SchemaHistory.read(database.schemas(), schema, renames.formerNames()))
            .toList();
    boolean first = histories.get(0).isFirst();
    return renames
        .run(database, schemas.get(0), first)
        .thenCompose(
            own ->
                hasEntities(histories, own)
                    .thenApplyAsync(
                        hasEntities -> {
                          List<String> problems = new ArrayList<>();
                          histories.forEach(
                              each -> problems.addAll(each.findProblems(hasEntities)));
                          if (first && problems.isEmpty()) {
                            own.forEach(sample -> sampleValues(sample, problems));
                          }
                          rejectIfAny(problems);
                          return histories;
                        },
                        node.blocking()));
  }

  private void sampleValues(PrefixSample sample, List<String> problems) {
    StoredValueSample.findLoss(database, new StateSerializer(node.state().types()), sample)
        .ifPresent(problems::add);
  }

  /** Probes the service only for a conflict. In doubt, the result is true. */
  private CompletionStage<Boolean> hasEntities(
      List<SchemaHistory> histories, List<PrefixSample> own) {
    if (!own.isEmpty() || histories.stream().noneMatch(SchemaHistory::conflictsWithEntities)) {
      return completedFuture(true);
    }
    // The samples miss a service whose prefix starts with that of another one.
    return PersistenceIds.sample(node.system(), service.name(), service.probe())
        .thenApplyAsync(
            sample -> !database.persistenceIds(sample.prefix(), "", 1).isEmpty(), node.blocking())
        .exceptionally(unknownPrefix -> true);
  }

  private void rejectIfAny(List<String> problems) {
    if (problems.isEmpty()) {
      return;
    }
    List<String> findings = new ArrayList<>(problems.stream().limit(MAX_FINDINGS).toList());
    if (problems.size() > MAX_FINDINGS) {
      findings.add("There are " + (problems.size() - MAX_FINDINGS) + " more changes.");
    }
    if (node.settings().state().embedded()) {
      findings.add(
          "To discard all data of the embedded database instead, delete the directory "
              + node.settings().state().directory().toAbsolutePath());
    }
    throw new StartRejectedException(
        "This release would misread the stored data of " + service.name() + ".", findings, null);
  }
}
