package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.contract.SchemaCompatibility;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The message type that a node declares for a topic.
 *
 * @param names the simple name of the type in kebab case, followed by its former names
 * @param schema the canonical schema text of the type
 */
public record TypeSignature(List<String> names, String schema) {

  /** The prefix that turns the schema of a type into that of an operation. */
  private static final String AS_OPERATION = "publish one-way ";

  /**
   * Returns the reason why another node's messages cannot be exchanged with this node's, if any.
   * The names are compared too, because two unrelated records without common fields have compatible
   * schemas.
   */
  public Optional<String> findConflict(TypeSignature other) {
    if (Collections.disjoint(names, other.names)) {
      return Optional.of(
          "the type is named "
              + names
              + " on this node but "
              + other.names
              + " on the other node; use the same simple class name, or add @FormerName");
    }
    return SchemaCompatibility.findIncompatibility(
        AS_OPERATION + schema, AS_OPERATION + other.schema);
  }
}
