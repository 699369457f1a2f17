package io.actormesh.runtime.durable;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.config.StateSettings.PrefixCheck;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.durable.schema.ReleaseSchema;
import io.actormesh.runtime.keyed.KeyedDefinition;
import io.actormesh.runtime.keyed.PersistenceIds;
import io.actormesh.runtime.state.PrefixSample;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the data that a starting service no longer reaches, because its name or its persistence ID
 * prefix has changed.
 *
 * <p>Each manifest names the service that wrote it, so one entity of each prefix shows the prefixes
 * that a service has used. A service that has entities under its current prefix is never rejected,
 * because it may have left the others behind on purpose. Only at its first start is a service
 * suspected of being another one under a new name.
 */
final class RenameCheck {

  private static final Logger LOG = LoggerFactory.getLogger(RenameCheck.class);

  /** The maximum number of index lookups in a table, which IDs without a prefix can reach. */
  private static final int MAX_PREFIXES = 256;

  private final DurableNode node;
  private final StateHealth health;
  private final NodeReminders reminders;
  private final KeyedDefinition<?> service;
  private final Set<String> declared;
  private final Predicate<String> isHosted;
  private final Set<String> formerNames = new TreeSet<>();

  RenameCheck(
      DurableNode node,
      StateHealth health,
      NodeReminders reminders,
      KeyedDefinition<?> service,
      Set<String> declared,
      Predicate<String> isHosted) {
    this.node = node;
    this.health = health;
    this.reminders = reminders;
    this.service = service;
    this.declared = declared;
    this.isHosted = isHosted;
    service.stored().stream()
        .flatMap(type -> FormerNames.qualified(service.name(), type).stream())
        .map(name -> name.substring(0, name.indexOf('/')))
        .filter(name -> !isDeclared(name))
        .forEach(formerNames::add);
  }

  /** Returns the undeclared services that the stored types name as their former service. */
  Set<String> formerNames() {
    return formerNames;
  }

  /**
   * Returns one entity for each prefix that the service has used. The stage fails with a {@link
   * StartRejectedException} if the service must not start.
   *
   * @param first whether the service has not recorded a schema yet
   */
  CompletionStage<List<PrefixSample>> run(
      StateDatabase database, ReleaseSchema schema, boolean first) {
    return CompletableFuture.supplyAsync(
            () -> {
              formerNames.forEach(this::checkReminders);
              return database.samplePrefixes("", MAX_PREFIXES);
            },
            node.blocking())
        .thenCompose(
            samples -> {
              List<PrefixSample> own = samples.stream().filter(this::isOwn).toList();
              List<PrefixSample> candidates =
                  own.isEmpty() && first
                      ? samples.stream()
                          .filter(sample -> hasSimilarTypes(database, schema, sample))
                          .toList()
                      : own;
              return checkAll(database, candidates).thenApply(checked -> own);
            })
        .exceptionally(
            failure -> {
              if (failure.getCause() instanceof StartRejectedException rejected) {
                throw rejected;
              }
              LOG.warn(
                  "Failed to check the persistence ID prefix of {}: {}",
                  service.name(),
                  failure.getMessage());
              return List.of();
            });
  }

  private boolean isOwn(PrefixSample sample) {
    return sample.service().equals(service.name()) || formerNames.contains(sample.service());
  }

  private boolean isDeclared(String name) {
    return declared.contains(name) || !node.state().typesOf(name).isEmpty();
  }

  /** Returns whether an unknown service has a similar schema, or a value that fits this service. */
  private boolean hasSimilarTypes(
      StateDatabase database, ReleaseSchema schema, PrefixSample sample) {
    String other = sample.storedType().orElse(null);
    if (other == null || isDeclared(sample.service())) {
      return false;
    }
    boolean hosted = isHosted.test(sample.service());
    Map<String, List<String>> recorded = database.schemas().all(sample.service());
    if (schema.resembles(recorded, hosted)) {
      return true;
    }
    List<StateDatabase.Row> rows = database.read(sample.persistenceId(), 0, 1);
    for (StoredType type : node.state().typesOf(service.name())) {
      String own = service.name() + "/" + type.name();
      boolean sameName = other.endsWith("/" + type.name());
      // One value is too little evidence against a service that is still running.
      if (rows.stream().anyMatch(row -> fits(row.bytes().toArray(), type.shape(), sameName))
          && (!hosted || schema.couldRead(recorded, other, own))) {
        return true;
      }
      if (!hosted
          && recorded.isEmpty()
          && rows.stream().anyMatch(row -> fitsRenamedSubtype(row, type))) {
        return true;
      }
    }
    return false;
  }

  private static boolean fitsRenamedSubtype(StateDatabase.Row row, StoredType type) {
    return type.shape() instanceof UnionShape union
        && StoredCodec.unwrapSubtype(row.bytes().toArray())
            .filter(
                content ->
                    union.members().stream()
                        .map(UnionShape.Member::shape)
                        .filter(member -> !member.components().isEmpty())
                        .anyMatch(member -> fits(content, member, false)))
            .isPresent();
  }

  private static boolean fits(byte[] value, Shape shape, boolean sameName) {
    Drift drift = new Drift();
    try {
      var unused = new StoredCodec(shape).decode(value, drift);
      return !drift.hasUnknownFields() && (sameName || drift.missingFields().isEmpty());
    } catch (CodecException otherType) {
      return false;
    }
  }

  private void checkReminders(String former) {
    if (!isHosted.test(former)
        && !reminders.store(former).findDue(former, Long.MAX_VALUE, 1).isEmpty()) {
      health.addStartWarning(
          String.format(
              Locale.ROOT,
              "The reminders of %1$s, a former name of %2$s, are not sent, and its entities do not expire. Annotate any"
                  + " reminder messages with @FormerName(\"%1$s/<message>\"), stop the nodes, and run: UPDATE"
                  + " actormesh_reminder SET service = '%2$s' WHERE service = '%1$s';",
              former,
              service.name()));
    }
  }

  private CompletionStage<Void> checkAll(StateDatabase database, List<PrefixSample> candidates) {
    CompletionStage<Void> checked = CompletableFuture.allOf();
    for (PrefixSample sample : candidates) {
      checked =
          checked
              .thenCompose(done -> prefixOf(service, sample))
              .thenComposeAsync(
                  prefix ->
                      prefix
                          .map(current -> check(database, sample, current))
                          .orElseGet(CompletableFuture::allOf),
                  node.blocking());
    }
    return checked;
  }

  private CompletionStage<Void> check(StateDatabase database, PrefixSample sample, String prefix) {
    // Without its separator, the prefix of the same text would make that separator part of each
    // key.
    boolean lacksSeparator = sample.prefix().equals(prefix + "|");
    if (sample.persistenceId().startsWith(prefix) && !lacksSeparator) {
      checkSecondWriter(sample.service());
      if (!isOwn(sample)) {
        reject(
            service.name()
                + " cannot read the entities under its persistence ID prefix '"
                + prefix
                + "', because "
                + sample.service()
                + " has stored them. If the service was renamed, "
                + annotate(sample)
                + ".");
      }
      return CompletableFuture.allOf();
    }
    if (database.samplePrefixes(prefix, 2).stream()
        .anyMatch(
            next ->
                next.persistenceId().startsWith(prefix) && !next.prefix().equals(prefix + "|"))) {
      if (formerNames.contains(sample.service())) {
        LOG.warn(
            "{} has entities under the persistence ID prefix '{}', and does not read those that {} stored under '{}'.",
            service.name(),
            prefix,
            sample.service(),
            sample.prefix());
      }
      return CompletableFuture.allOf();
    }
    return isReachedByOtherService(sample)
        .thenAccept(
            reached -> {
              if (!reached) {
                report(sample, prefix);
              }
            });
  }

  private void checkSecondWriter(String writer) {
    if (formerNames.contains(writer) && isHosted.test(writer)) {
      LOG.warn(
          "{} and its former name {} both run in this mesh with the same persistence IDs, so their"
              + " entities can return outdated state. Stop the nodes that host {}.",
          service.name(),
          writer,
          writer);
    }
  }

  private CompletionStage<Boolean> isReachedByOtherService(PrefixSample sample) {
    CompletionStage<Boolean> reached = completedFuture(false);
    for (KeyedDefinition<?> other : node.services()) {
      if (other.stores() && !other.name().equals(service.name())) {
        reached =
            reached.thenCombine(
                prefixOf(other, sample),
                (earlier, prefix) ->
                    earlier || prefix.filter(sample.persistenceId()::startsWith).isPresent());
      }
    }
    return reached;
  }

  /** Returns the prefix that a service puts before a stored key, or empty if it has none. */
  private <C> CompletionStage<Optional<String>> prefixOf(
      KeyedDefinition<C> owner, PrefixSample sample) {
    String key = sample.key();
    return PersistenceIds.of(node.system(), () -> owner.probe().apply(key))
        .exceptionally(invalidKey -> Optional.empty())
        .thenApply(
            id ->
                id.filter(it -> it.endsWith(key))
                    .map(it -> it.substring(0, it.length() - key.length())));
  }

  private void report(PrefixSample sample, String prefix) {
    String writer = sample.service();
    String problem =
        String.format(
            Locale.ROOT,
            "%s has no entities under its persistence ID prefix '%s', but %s has stored entities under '%s'.",
            service.name(),
            prefix,
            writer,
            sample.prefix());
    String fix =
        String.format(
            Locale.ROOT,
            "add persistenceIdPrefix(\"%1$s\") to the DurableEntity, or give the behavior the ID"
                + " PersistenceId.ofUniqueId(\"%1$s\" + key).",
            sample.prefix());
    if (isOwn(sample)) {
      reject(problem + " To use them, " + fix);
    } else if (service.contract().protocol().equals(WorkflowProtocol.Command.class)) {
      reject(problem + " They have the same type. If the workflow was renamed, restore its name.");
    } else {
      reject(
          problem
              + " Their types are similar. If the service was renamed, "
              + annotate(sample)
              + ", and "
              + fix);
    }
  }

  private static String annotate(PrefixSample sample) {
    return "annotate each stored type with its former name, such as @FormerName(\""
        + sample.storedType().orElseThrow()
        + "\")";
  }

  private void reject(String advice) {
    if (node.settings().state().prefixCheck() == PrefixCheck.STRICT) {
      throw new StartRejectedException(
          "The entities of " + service.name() + " would start without their stored data.",
          List.of(
              advice + " To start with empty entities, set actormesh.state.prefix-check = warn",
              "To allow a rollback after renaming a service, first deploy it under its former name, with"
                  + " the new name in @FormerName. See docs/how-to/manage-entities.md#renaming-a-service"),
          null);
    }
    health.addStartWarning(advice);
  }
}
