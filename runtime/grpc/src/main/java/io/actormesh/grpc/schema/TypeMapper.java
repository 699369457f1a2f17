package io.actormesh.grpc.schema;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Maps the shapes of one contract to protobuf types, creating each type once. Not thread-safe. */
final class TypeMapper {
  /** The number of the only field of a wrapper, as in {@code google.protobuf.StringValue}. */
  private static final int WRAPPED = 1;

  private final Map<String, NamedType> types = new HashMap<>();
  private final FieldNumbers numbers = new FieldNumbers();

  /**
   * The contract's own shapes by type key. The result type of a getter is read without the
   * contract's {@code including(...)} list, so its shape can lack members of a union.
   */
  private final Map<String, Shape> declared = new HashMap<>();

  private final boolean skipsUnknownFields;

  TypeMapper(List<? extends Operation<?>> operations, boolean skipsUnknownFields) {
    this.skipsUnknownFields = skipsUnknownFields;
    for (Operation<?> operation : operations) {
      operation.shapes().stream()
          .flatMap(shape -> Shapes.parts(shape).stream())
          .filter(shape -> shape instanceof CompositeShape || shape instanceof UnionShape)
          .filter(shape -> !shape.equals(operation.message()))
          .forEach(shape -> declared.putIfAbsent(TypeLabel.of(shape).key(), shape));
    }
  }

  boolean skipsUnknownFields() {
    return skipsUnknownFields;
  }

  FieldNumbers numbers() {
    return numbers;
  }

  /** Returns the type of a reply or stream element, which gRPC requires to be a message. */
  MessageType message(Shape shape) {
    return type(shape) instanceof MessageType message
        ? message
        : wrapper(TypeLabel.of(shape).suffixed("Value"), shape);
  }

  /**
   * Returns the codec of a field.
   *
   * @param explicit whether an absent field must be distinct from a default value
   */
  FieldCodec field(Shape shape, boolean explicit) {
    if (shape instanceof Shape.Maybe maybe) {
      return new SingularField(type(maybe.value()), true, true);
    }
    if (shape instanceof Shape.Items items) {
      return new RepeatedField(type(items.element()), items.rawType());
    }
    if (shape instanceof Shape.Entries entries) {
      return new MapField(ScalarType.ofKey(entries.key()), type(entries.value()));
    }
    if (isRepeated(shape)) {
      Class<?> element = shape.rawType().getComponentType();
      return new RepeatedField(type(new Shape.Scalar(element, element.getName())), shape.rawType());
    }
    return new SingularField(type(shape), explicit, false);
  }

  /** Returns the type of one value. A collection or an {@code Optional} is wrapped in a message. */
  ProtoType type(Shape shape) {
    if (shape instanceof Shape.Nothing nothing) {
      return WellKnownTypes.empty(nothing.instance());
    }
    if (shape instanceof Shape.Scalar scalar && !isRepeated(shape)) {
      return switch (scalar.name()) {
        case "instant" -> WellKnownTypes.TIMESTAMP;
        case "duration" -> WellKnownTypes.DURATION;
        default -> ScalarType.of(scalar);
      };
    }
    TypeLabel label = TypeLabel.of(shape);
    NamedType known = types.get(label.key());
    return known != null ? known : create(label, declared.getOrDefault(label.key(), shape));
  }

  private NamedType create(TypeLabel label, Shape shape) {
    if (shape instanceof Shape.Constants constants) {
      return register(new EnumType(constants, numbers));
    }
    if (shape instanceof CompositeShape composite) {
      MessageType message = register(new MessageType(label));
      new RecordMapper(composite, this).defineValue(message);
      return message;
    }
    return shape instanceof UnionShape union ? union(label, union) : wrapper(label, shape);
  }

  private MessageType union(TypeLabel label, UnionShape shape) {
    Map<Class<?>, Integer> positions = new HashMap<>();
    for (int i = 0; i < shape.members().size(); i++) {
      for (Class<?> valueClass : shape.members().get(i).shape().valueClasses()) {
        positions.put(valueClass, i);
      }
    }
    MessageType union = register(new OneofType(label, shape.rawType(), positions));
    union.define(
        shape.members().stream().map(this::member).toList(),
        (message, states) -> message.value(states, OneofType.selected(message, states)));
    return union;
  }

  private ProtoField member(UnionShape.Member member) {
    Class<?> subtype = member.shape().rawType();
    return OneofType.member(
        Identifiers.camelCase(member.name()),
        numbers.choose(
            subtype.getSimpleName(),
            List.of(subtype.getAnnotations()),
            FieldNumbers.ofTag(member.id()),
            FormerNames.ofType(subtype).stream().map(FieldNumbers::of).toList()),
        type(member.shape()));
  }

  private MessageType wrapper(TypeLabel label, Shape shape) {
    if (types.get(label.key()) instanceof MessageType known) {
      return known;
    }
    MessageType wrapper = register(new MessageType(label));
    FieldCodec codec = field(shape, false);
    String name = codec instanceof SingularField ? "value" : "values";
    wrapper.define(
        List.of(ProtoField.of(name, WRAPPED, codec, value -> value)),
        (message, states) -> message.value(states, 0));
    return wrapper;
  }

  // A type is registered before its fields are mapped, because it can be recursive.
  private <T extends NamedType> T register(T type) {
    types.put(type.label().key(), type);
    return type;
  }

  private static boolean isRepeated(Shape shape) {
    Class<?> type = shape.rawType();
    return type.isArray() && type != byte[].class && type != char[].class;
  }
}
