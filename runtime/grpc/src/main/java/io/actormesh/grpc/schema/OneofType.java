package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message whose fields form one {@code oneof}. The last field that occurs wins. */
final class OneofType extends MessageType {
  private final Class<?> javaType;
  private final Map<Class<?>, Integer> positionsByClass;

  /**
   * Creates a message.
   *
   * @param positionsByClass the position of the field that encodes each subtype of {@code javaType}
   */
  OneofType(TypeLabel label, Class<?> javaType, Map<Class<?>, Integer> positionsByClass) {
    super(label);
    this.javaType = javaType;
    this.positionsByClass = Map.copyOf(positionsByClass);
  }

  /** Returns a member of a {@code oneof}. */
  static ProtoField member(String javaName, int number, ProtoType type) {
    return ProtoField.of(javaName, number, new SingularField(type, true, false), value -> value);
  }

  /** Returns the position of the field that is set. */
  static int selected(MessageType message, @Nullable Object[] states) {
    for (int i = 0; i < states.length; i++) {
      if (states[i] != null) {
        return i;
      }
    }
    List<String> names = message.fields().stream().map(ProtoField::name).toList();
    throw FieldProblem.unreadable(
        "expected " + ExternalValues.oneOf(names) + " to be set, found none of them");
  }

  /** Returns the name of the {@code oneof}, which must differ from the names of its fields. */
  String oneofName() {
    List<String> taken = fields().stream().map(field -> Identifiers.folded(field.name())).toList();
    String name = "kind";
    for (int i = 2; taken.contains(name); i++) {
      name = "kind" + i;
    }
    return name;
  }

  @Override
  void beforeMerge(@Nullable Object[] states, int field) {
    if (states[field] == null) {
      Arrays.fill(states, null);
    }
  }

  @Override
  void writeFields(ProtoWriter out, Object value) {
    Integer position = positionsByClass.get(value.getClass());
    if (position == null) {
      writeFields(
          out, FieldProblem.requireKnownSubtype(value, positionsByClass.keySet(), javaType));
      return;
    }
    writeField(out, value, position);
  }
}
