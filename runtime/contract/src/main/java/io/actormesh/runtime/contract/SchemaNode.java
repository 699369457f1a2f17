package io.actormesh.runtime.contract;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A type parsed from schema text. A node may be recursive, so instances are compared by identity.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SchemaNode {

  /** The kind of a record or class, whose parts are its fields. */
  public static final String RECORD = "record";

  /** The kind of a union, whose parts are its members. */
  public static final String UNION = "sealed interface";

  /** The kind of an enum. */
  public static final String ENUM = "enum";

  /** The kind of an {@code Optional}. */
  public static final String OPTIONAL = "optional";

  /** The name of the first type argument: an element, an optional value or a map key. */
  public static final String FIRST = "[0]";

  /** The name of the second type argument, which is the value of a map. */
  public static final String SECOND = "[1]";

  private final String kind;
  private final Map<String, SchemaNode> parts = new LinkedHashMap<>();
  private final Map<String, String> fieldsByAlias = new HashMap<>();
  private final Set<String> constants = new HashSet<>();
  private final Set<String> droppable = new HashSet<>();

  SchemaNode(String kind) {
    this.kind = kind;
  }

  /** Returns one of the constants of this class, or a name such as {@code list} or {@code int}. */
  public String kind() {
    return kind;
  }

  /** Returns the fields, members or type arguments by name. */
  public Map<String, SchemaNode> parts() {
    return Collections.unmodifiableMap(parts);
  }

  /** Returns whether this is the type of a field's alias. */
  public boolean isAlias() {
    return kind.equals(SchemaText.RENAMED);
  }

  /** Returns the type that a field or alias has on the wire, where an optional has no wrapper. */
  public SchemaNode fieldType() {
    return unwrap(SchemaText.RENAMED).unwrap(OPTIONAL);
  }

  private SchemaNode unwrap(String wrapper) {
    return kind.equals(wrapper) ? parts.getOrDefault(FIRST, this) : this;
  }

  /** Returns whether a record has a field with this name, as opposed to an alias. */
  boolean hasField(String name) {
    SchemaNode part = parts.get(name);
    return part != null && !part.isAlias();
  }

  /** Returns the field that a name or an alias denotes, or null. */
  @Nullable String fieldNamed(String name) {
    return hasField(name) ? name : fieldsByAlias.get(name);
  }

  /** Returns the names that an enum accepts. */
  Set<String> constants() {
    return constants;
  }

  /** Returns whether a record declares a field droppable, or {@link DroppableFields#ALL}. */
  boolean declaresDroppable(String field) {
    return droppable.contains(field);
  }

  void put(String name, SchemaNode part) {
    if (name.startsWith(SchemaText.DROPPABLE)) {
      droppable.add(name.substring(SchemaText.DROPPABLE.length()));
    } else if (name.contains(SchemaText.ALIAS_OF)) {
      int separator = name.indexOf(SchemaText.ALIAS_OF);
      fieldsByAlias.put(name.substring(0, separator), name.substring(separator + 1));
    } else {
      parts.put(name, part);
    }
  }
}
