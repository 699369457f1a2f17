package io.actormesh.runtime.durable.schema;

import io.actormesh.runtime.codec.schema.SchemaLines;
import io.actormesh.runtime.codec.schema.SchemaProblem;
import io.actormesh.runtime.codec.schema.SchemaSimilarity;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.replay.DerivedIds;
import io.actormesh.runtime.workflow.WorkflowProtocol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The written and the readable schema of this release, for one service's entities or reminders. */
public final class ReleaseSchema {
  /** The kinds of data. Each has its own history, because a contract changes more often. */
  enum Kind {
    ENTITIES("entities-"),
    REMINDERS("reminders-");

    private final String idPrefix;

    Kind(String idPrefix) {
      this.idPrefix = idPrefix;
    }
  }

  /** The similarity from which a service that no node hosts is taken for this one. */
  private static final double SIMILAR = 0.5;

  /** The similarity from which a service that is still running is taken for this one. */
  private static final double NEARLY_EQUAL = 0.8;

  private final ServiceContract<?> contract;
  private final Kind kind;
  private final List<String> written;
  private final SchemaLines readable;
  private final Set<String> accepted;

  private ReleaseSchema(
      ServiceContract<?> contract,
      Kind kind,
      List<StoredType> written,
      SchemaLines readable,
      Set<String> accepted) {
    this.contract = contract;
    this.kind = kind;
    this.written = SchemaLines.current(written).all();
    this.readable = readable;
    this.accepted = accepted;
  }

  /**
   * Returns the schemas of a service's entities and of its reminders, in that order.
   *
   * @param declared the types that the service can read
   * @param essential the types whose values cannot be derived from other data
   */
  public static List<ReleaseSchema> of(
      ServiceContract<?> contract, List<StoredType> declared, List<StoredType> essential) {
    List<StoredType> messages = messagesOf(contract);
    SchemaLines entities =
        SchemaLines.readable(
            withSubtypes(Stream.concat(declared.stream(), essential.stream()).distinct().toList()));
    SchemaLines reminders = SchemaLines.readable(messages);
    Set<String> accepted = new TreeSet<>(entities.acceptedChanges());
    accepted.addAll(reminders.acceptedChanges());
    return List.of(
        new ReleaseSchema(contract, Kind.ENTITIES, essential, entities, accepted),
        new ReleaseSchema(contract, Kind.REMINDERS, messages, reminders, accepted));
  }

  private static List<StoredType> messagesOf(ServiceContract<?> contract) {
    return contract.operations().stream()
        .filter(ReleaseSchema::canBeReminder)
        .map(operation -> new StoredType(contract.name(), operation.name(), operation.message()))
        .toList();
  }

  private static boolean canBeReminder(Operation<?> operation) {
    return !operation.oneWay() && !operation.streamsArgument() && !operation.streamsReply();
  }

  /** Adds the subtypes, which the serializer also reads if they were stored on their own. */
  private static List<StoredType> withSubtypes(List<StoredType> types) {
    List<StoredType> all = new ArrayList<>(types);
    for (StoredType type : types) {
      if (type.shape() instanceof UnionShape union) {
        union.members().stream()
            .filter(member -> types.stream().noneMatch(each -> each.name().equals(member.name())))
            .forEach(
                member -> all.add(new StoredType(type.service(), member.name(), member.shape())));
      }
    }
    return all;
  }

  String service() {
    return contract.name();
  }

  Kind kind() {
    return kind;
  }

  List<String> written() {
    return written;
  }

  /**
   * Returns the ID of this schema. It covers the annotations too, so that a release which has lost
   * one is not taken for the release that had it.
   */
  String id() {
    return kind.idPrefix
        + DerivedIds.of(
            Stream.of(written, readable.all(), readable.removedFields(), accepted)
                .map(lines -> String.join("\n", lines))
                .toArray(String[]::new));
  }

  boolean isSameKind(String id) {
    return id.startsWith(kind.idPrefix);
  }

  /** Returns whether this release reads the stored type to which a line belongs. */
  boolean hasTypeOf(String line) {
    return readable.hasTypeOf(line);
  }

  /** Describes the lines of an earlier schema whose values this release cannot read. */
  List<SchemaProblem> findProblems(Collection<String> earlier) {
    // A workflow parks an instance that reaches a deleted step, before it reads that step's signal.
    return readable.findProblems(earlier).stream()
        .filter(problem -> !accepted.contains(problem.path()))
        .filter(problem -> !isWorkflow() || hasTypeOf(problem.path()))
        .toList();
  }

  /**
   * Returns whether this release could read all values of another service, if only the names of the
   * service and of one stored type were its own.
   *
   * @param schemas the other service's recorded schemas, by ID
   * @param otherType the other service's stored type, such as {@code basket/item}
   * @param ownType the corresponding type of this service
   */
  public boolean couldRead(Map<String, List<String>> schemas, String otherType, String ownType) {
    String other = otherType.substring(0, otherType.indexOf('/'));
    return schemas.entrySet().stream()
        .filter(schema -> isSameKind(schema.getKey()))
        .map(
            schema ->
                schema.getValue().stream()
                    .map(
                        line ->
                            SchemaLines.storedTypeOf(line).equals(otherType)
                                ? ownType + line.substring(otherType.length())
                                : service() + line.substring(other.length()))
                    .filter(this::hasTypeOf)
                    .toList())
        .allMatch(lines -> findProblems(lines).isEmpty());
  }

  /**
   * Returns whether another service may be this one under a former name, even if types have been
   * renamed or changed too. The stored fields and the requests each count half.
   *
   * @param other the other service's recorded schemas, by ID
   */
  public boolean resembles(Map<String, List<String>> other, boolean isHosted) {
    // All workflows have the same requests and events.
    if (isWorkflow()) {
      return false;
    }
    List<String> messages = SchemaLines.current(messagesOf(contract)).all();
    double fields = 0;
    double requests = 0;
    for (Map.Entry<String, List<String>> schema : other.entrySet()) {
      if (schema.getKey().startsWith(Kind.ENTITIES.idPrefix)) {
        fields = Math.max(fields, SchemaSimilarity.ofFields(written, schema.getValue()));
      } else {
        requests = Math.max(requests, SchemaSimilarity.ofTypes(messages, schema.getValue()));
      }
    }
    return (fields + requests) / 2 >= (isHosted ? NEARLY_EQUAL : SIMILAR);
  }

  private boolean isWorkflow() {
    return contract.protocol().equals(WorkflowProtocol.Command.class);
  }
}
