package io.actormesh.runtime.contract;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.pattern.StatusReply;

/**
 * A reader that derives the shape of an {@code ActorRef} that is not the reply reference of a call,
 * including the shapes of the messages that it accepts.
 */
final class ReferenceReader {

  private final String service;
  private final ShapeReader shapes;
  private final Subtypes subtypes;
  private final Set<Class<?>> excluded = new HashSet<>();
  private final Set<Class<?>> excludedTargets = new HashSet<>();
  private final ContractFindings findings;
  private final Map<ResolvedType, UnionShape> protocols = new LinkedHashMap<>();

  ReferenceReader(
      String service,
      ShapeReader shapes,
      Subtypes subtypes,
      ContractTypes types,
      ContractFindings findings) {
    this.service = service;
    this.shapes = shapes;
    this.subtypes = subtypes;
    this.findings = findings;
    excluded.addAll(types.internal());
    excluded.addAll(types.excludedFromReferences());
  }

  Optional<Shape> read(ResolvedType reference, String location) {
    ResolvedType target = reference.arguments().get(0);
    boolean status = target.raw() == StatusReply.class;
    ResolvedType message = status ? target.arguments().get(0) : target;
    String id = WireNames.digest(service + "/" + target.qualifiedName());
    if (excluded.contains(message.raw())) {
      excludedTargets.add(message.raw());
      return Optional.of(new Shape.Reference(Optional.empty(), status, id));
    }
    return findings
        .withAlternative(
            "if the mesh should not serialize a message that is sent to this ActorRef, list its"
                + " class with excludeFromReferences(...)",
            () -> readMessages(message, location + "<>"))
        .map(shape -> new Shape.Reference(Optional.of(shape), status, id));
  }

  private Optional<Shape> readMessages(ResolvedType type, String location) {
    if (!shapes.isUnion(type.raw())) {
      return shapes.readReply(type, location);
    }
    // This union differs from that of a value of the same type, because it omits the actor's
    // private messages.
    UnionShape shape = protocols.get(type);
    if (shape == null) {
      shape = new UnionShape(type);
      protocols.put(type, shape);
      new UnionReader(shapes, findings)
          .complete(shape, type, subtypes.messagesOf(type.raw(), excluded), location);
    }
    return Optional.of(shape);
  }

  /** Returns whether a reference accepts the type or one of its supertypes. */
  boolean accepts(Class<?> type) {
    return excludedTargets.contains(type)
        || protocols.keySet().stream().anyMatch(protocol -> protocol.raw().isAssignableFrom(type));
  }
}
