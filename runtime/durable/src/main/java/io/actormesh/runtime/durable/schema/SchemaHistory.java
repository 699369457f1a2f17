package io.actormesh.runtime.durable.schema;

import io.actormesh.runtime.codec.schema.SchemaLines;
import io.actormesh.runtime.codec.schema.SchemaProblem;
import io.actormesh.runtime.durable.schema.ReleaseSchema.Kind;
import io.actormesh.runtime.state.SchemaStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The comparison of this release's schema with those of the releases that have run on a database.
 *
 * <p>A release that has run before is not compared again, so that a rollback can always start. A
 * new release must be able to read the data of every recorded release. The recorded schemas
 * therefore need no ordering, and nodes that start concurrently need no lock. The methods block,
 * and must be called by one thread at a time.
 */
public final class SchemaHistory {
  /** An earlier schema with lines that this release cannot read. */
  private record Conflict(
      String service, String id, List<String> lines, List<SchemaProblem> problems) {}

  private final SchemaStore store;
  private final ReleaseSchema release;
  private final String id;
  private final List<Conflict> conflicts = new ArrayList<>();
  private boolean recorded;
  private boolean first;

  private SchemaHistory(SchemaStore store, ReleaseSchema release) {
    this.store = store;
    this.release = release;
    this.id = release.id();
  }

  /**
   * Reads and compares the schemas of a service. It writes nothing.
   *
   * @param formerNames the services whose stored types this one has taken over
   */
  public static SchemaHistory read(
      SchemaStore store, ReleaseSchema release, Set<String> formerNames) {
    SchemaHistory history = new SchemaHistory(store, release);
    Optional<List<String>> own = store.find(release.service(), history.id);
    if (own.isPresent()) {
      history.recorded = own.get().equals(release.written());
    } else {
      history.first = history.compareWith(release.service()) == 0;
      for (String former : formerNames) {
        var unused = history.compareWith(former);
      }
    }
    return history;
  }

  /** Returns the number of schemas that a service has. */
  private int compareWith(String service) {
    Map<String, List<String>> schemas = new TreeMap<>(store.all(service));
    schemas.keySet().removeIf(other -> !release.isSameKind(other));
    // Another service may have taken over the remaining types of a former one.
    boolean complete = service.equals(release.service()) || release.kind() == Kind.REMINDERS;
    schemas.forEach(
        (other, lines) -> {
          List<SchemaProblem> problems =
              release.findProblems(
                  lines.stream().filter(line -> complete || release.hasTypeOf(line)).toList());
          if (!problems.isEmpty()) {
            conflicts.add(new Conflict(service, other, lines, problems));
          }
        });
    return schemas.size();
  }

  /** Returns whether the service has no recorded schema, because it is new or older than these. */
  public boolean isFirst() {
    return first;
  }

  /** Returns whether {@link #findProblems} depends on the existence of entities. */
  public boolean conflictsWithEntities() {
    return release.kind() == Kind.ENTITIES && !conflicts.isEmpty();
  }

  /** Describes the changes that affect stored values, with their fixes. */
  public List<String> findProblems(boolean hasEntities) {
    Map<String, Boolean> hasValues = new HashMap<>();
    return conflicts.stream()
        .flatMap(conflict -> conflict.problems().stream())
        .filter(
            problem ->
                release.kind() == Kind.ENTITIES
                    ? hasEntities
                    : hasValues.computeIfAbsent(
                        SchemaLines.storedTypeOf(problem.path()),
                        type -> store.hasReminder(release.service(), type)))
        .map(
            problem ->
                (release.kind() == Kind.REMINDERS ? "Reminders are pending. " : "")
                    + problem.description())
        .distinct()
        .toList();
  }

  /**
   * Records that this release has run. Call it only if {@link #findProblems} has found none. The
   * conflicting types then have no values, so later releases need not read them either.
   */
  public void record() {
    for (Conflict conflict : conflicts) {
      Set<String> obsolete =
          conflict.problems().stream()
              .map(problem -> SchemaLines.storedTypeOf(problem.path()))
              .collect(Collectors.toSet());
      store.put(
          conflict.service(),
          conflict.id(),
          conflict.lines().stream()
              .filter(line -> !obsolete.contains(SchemaLines.storedTypeOf(line)))
              .toList());
    }
    if (!recorded) {
      store.put(release.service(), id, release.written());
      recorded = true;
    }
  }
}
