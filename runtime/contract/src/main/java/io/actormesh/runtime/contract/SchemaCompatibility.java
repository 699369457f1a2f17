package io.actormesh.runtime.contract;

import io.actormesh.runtime.contract.SchemaParser.ParsedOperation;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A check of whether nodes with different versions of a contract can communicate.
 *
 * <p>Operations, fields, enum constants and members of a sealed interface may be added or removed.
 * Anything that exists in both versions must have the same type. A field of type {@code T} is
 * compatible with {@code Optional<T>}, because both have the same wire format. Stream elements
 * follow the same rules as messages, but a stream cannot be replaced by a single value or vice
 * versa. A call that uses an operation or value unknown to the other node fails without affecting
 * other calls; see {@link RequestGaps}.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SchemaCompatibility {

  private final Set<Pair> compared = new HashSet<>();

  private record Pair(SchemaNode local, SchemaNode remote) {}

  private SchemaCompatibility() {}

  /**
   * Returns the first incompatibility between two schemas.
   *
   * @param local the schema of a contract or of a single operation
   * @param remote the schema of the same contract or operation on another node
   * @return a description of the incompatibility, or empty if messages and replies can be exchanged
   *     in both directions
   */
  public static Optional<String> findIncompatibility(String local, String remote) {
    if (local.equals(remote)) {
      return Optional.empty();
    }
    try {
      return findIncompatibility(SchemaParser.parse(local), SchemaParser.parse(remote));
    } catch (IllegalArgumentException e) {
      return Optional.of("failed to parse a schema: " + e.getMessage());
    }
  }

  private static Optional<String> findIncompatibility(
      Map<String, ParsedOperation> local, Map<String, ParsedOperation> remote) {
    for (String name : new TreeSet<>(local.keySet())) {
      @Nullable ParsedOperation localOperation = local.get(name);
      @Nullable ParsedOperation counterpart = remote.get(name);
      if (localOperation != null && counterpart != null) {
        Optional<String> found = findIncompatibility(localOperation, counterpart);
        if (found.isPresent()) {
          return found.map(text -> "operation '" + name + "': " + text);
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<String> findIncompatibility(
      ParsedOperation local, ParsedOperation remote) {
    if (!local.kind().equals(remote.kind())) {
      return Optional.of(
          "the reply kind is "
              + local.kind()
              + " on this node but "
              + remote.kind()
              + " on the other node");
    }
    SchemaCompatibility comparison = new SchemaCompatibility();
    return comparison
        .compare("message", local.message(), remote.message())
        .or(() -> compareReplies(comparison, local.reply(), remote.reply()))
        .or(() -> compareArguments(comparison, local.argument(), remote.argument()));
  }

  private static Optional<String> compareReplies(
      SchemaCompatibility comparison, @Nullable SchemaNode local, @Nullable SchemaNode remote) {
    if (local == null || remote == null) {
      return local == remote
          ? Optional.empty()
          : Optional.of("only one of the two versions has a reply");
    }
    return comparison.compare("reply", local, remote);
  }

  private static Optional<String> compareArguments(
      SchemaCompatibility comparison, @Nullable SchemaNode local, @Nullable SchemaNode remote) {
    if (local == null || remote == null) {
      return local == remote
          ? Optional.empty()
          : Optional.of(
              "the message has a streamed argument only on "
                  + (local == null ? "the other node" : "this node"));
    }
    return comparison.compare("argument", local, remote);
  }

  private Optional<String> compare(String location, SchemaNode local, SchemaNode remote) {
    if (!local.kind().equals(remote.kind())) {
      return Optional.of(
          location
              + " is "
              + local.kind()
              + " on this node but "
              + remote.kind()
              + " on the other node");
    }
    // Each pair is compared only once. When a recursive type is reached again, it is assumed to be
    // compatible, which ends the recursion.
    return compared.add(new Pair(local, remote))
        ? compareParts(location, local, remote)
        : Optional.empty();
  }

  private Optional<String> compareParts(String location, SchemaNode local, SchemaNode remote) {
    boolean isRecord = local.kind().equals(SchemaNode.RECORD);
    for (Map.Entry<String, SchemaNode> part : local.parts().entrySet()) {
      @Nullable SchemaNode counterpart = remote.parts().get(part.getKey());
      if (counterpart != null) {
        String path = location + (part.getKey().startsWith("[") ? "" : ".") + part.getKey();
        Optional<String> found =
            isRecord
                ? compare(path, part.getValue().fieldType(), counterpart.fieldType())
                : compare(path, part.getValue(), counterpart);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }
}
