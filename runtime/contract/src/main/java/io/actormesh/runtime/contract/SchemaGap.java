package io.actormesh.runtime.contract;

import static io.actormesh.runtime.contract.DroppableFields.ALL;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The fields, enum constants and subtypes of a sender's type that the receiver's version of the
 * type lacks, at any depth. It excludes the fields that either version declares droppable. A gap
 * may be recursive, and is immutable once it has been returned.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SchemaGap {

  private static final Set<String> CONTAINERS =
      Set.of("list", "set", "map", "stream", SchemaNode.OPTIONAL);

  private final SchemaNode type;
  private final Set<String> lacked = new TreeSet<>();
  private final Map<String, SchemaGap> parts = new LinkedHashMap<>();
  private boolean open;

  private SchemaGap(SchemaNode type) {
    this.type = type;
  }

  /** Returns the gap, or null if the receiver knows every value of the sender's type. */
  static @Nullable SchemaGap between(SchemaNode sender, SchemaNode receiver) {
    Map<List<SchemaNode>, SchemaGap> all = new HashMap<>();
    SchemaGap root = compare(sender, receiver, all);
    // In a recursive type, a part is known to be open only after the type that contains it is.
    boolean changed = true;
    while (changed) {
      changed = false;
      for (SchemaGap gap : all.values()) {
        if (!gap.open && (!gap.lacked.isEmpty() || gap.hasOpenPart())) {
          gap.open = true;
          changed = true;
        }
      }
    }
    all.values().forEach(gap -> gap.parts.values().removeIf(part -> !part.open));
    return root.open ? root : null;
  }

  private boolean hasOpenPart() {
    return parts.values().stream().anyMatch(part -> part.open);
  }

  private static SchemaGap compare(
      SchemaNode sender, SchemaNode receiver, Map<List<SchemaNode>, SchemaGap> all) {
    SchemaGap gap = new SchemaGap(sender);
    SchemaGap earlier = all.putIfAbsent(List.of(sender, receiver), gap);
    if (earlier != null) {
      return earlier;
    }
    // The receiver rejects every call if the kinds differ; see SchemaCompatibility.
    if (!sender.kind().equals(receiver.kind())) {
      return gap;
    }
    if (sender.kind().equals(SchemaNode.RECORD)) {
      gap.compareFields(receiver, all);
    } else if (sender.kind().equals(SchemaNode.ENUM)) {
      gap.lacked.addAll(sender.constants());
      gap.lacked.removeAll(receiver.constants());
    } else if (sender.kind().equals(SchemaNode.UNION) || CONTAINERS.contains(sender.kind())) {
      gap.compareParts(receiver, all);
    }
    return gap;
  }

  private void compareParts(SchemaNode receiver, Map<List<SchemaNode>, SchemaGap> all) {
    for (Map.Entry<String, SchemaNode> part : type.parts().entrySet()) {
      SchemaNode counterpart = receiver.parts().get(part.getKey());
      if (counterpart == null) {
        lacked.add(part.getKey());
      } else {
        parts.put(part.getKey(), compare(part.getValue(), counterpart, all));
      }
    }
  }

  private void compareFields(SchemaNode receiver, Map<List<SchemaNode>, SchemaGap> all) {
    for (Map.Entry<String, SchemaNode> field : type.parts().entrySet()) {
      if (field.getValue().isAlias()) {
        continue;
      }
      String name = field.getKey();
      SchemaNode counterpart = counterpart(name, receiver);
      if (counterpart != null) {
        parts.put(name, compare(field.getValue().fieldType(), counterpart.fieldType(), all));
      } else if (!mayDrop(name, field.getValue(), receiver)) {
        lacked.add(name);
      }
    }
  }

  /**
   * Returns whether a field that the receiver lacks may be dropped. A declaration that allows
   * dropping all fields does not apply if the field appears to have been renamed, that is, if the
   * receiver has a field of the same kind that the sender lacks.
   */
  private boolean mayDrop(String name, SchemaNode field, SchemaNode receiver) {
    if (type.declaresDroppable(name) || receiver.declaresDroppable(name)) {
      return true;
    }
    String kind = field.fieldType().kind();
    return (type.declaresDroppable(ALL) || receiver.declaresDroppable(ALL))
        && receiver.parts().entrySet().stream()
            .filter(other -> !type.parts().containsKey(other.getKey()))
            .filter(other -> !other.getValue().isAlias())
            .noneMatch(other -> other.getValue().fieldType().kind().equals(kind));
  }

  /** Returns the type of the receiver's field that reads a field of the sender, or null. */
  private @Nullable SchemaNode counterpart(String name, SchemaNode receiver) {
    if (receiver.hasField(name)) {
      return receiver.parts().get(name);
    }
    for (String candidate : type.parts().keySet()) {
      String target = receiver.fieldNamed(candidate);
      // If the sender has the target too, these are different fields.
      if (target != null && !type.hasField(target) && name.equals(type.fieldNamed(candidate))) {
        return receiver.parts().get(target);
      }
    }
    return null;
  }

  /** Returns the sender's type. */
  public SchemaNode type() {
    return type;
  }

  /** Returns the names of the fields, constants or members that the receiver lacks. */
  public Set<String> lacked() {
    return Collections.unmodifiableSet(lacked);
  }

  /** Returns the gap within one of {@link SchemaNode#parts()}, or null if it has none. */
  public @Nullable SchemaGap in(String part) {
    return parts.get(part);
  }
}
