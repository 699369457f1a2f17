package io.actormesh.grpc.schema;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.json.ExternalValues;
import io.actormesh.runtime.codec.mapping.Conversion;
import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.ProtoNumber;
import io.actormesh.runtime.contract.Shape;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps a record or class to the fields of a message. A field is visible in requests and replies
 * exactly if it is visible in their JSON form.
 */
final class RecordMapper {
  private static final int NO_FIELD = -1;

  private final CompositeShape shape;
  private final TypeMapper types;
  private final ObjectMapping mapping;
  private final List<ProtoField> fields = new ArrayList<>();

  /** The position of each renamed field, by the number of a former name. */
  private final Map<Integer, Integer> formerNumbers = new HashMap<>();

  /** The position of the field that sets each component, or {@link #NO_FIELD}. */
  private final int[] sources;

  /** Whether each component gets its Java default if its field is absent. */
  private final boolean[] defaulted;

  /** Whether each component is read from the metadata instead of a field. */
  private final boolean[] metadataOnly;

  RecordMapper(CompositeShape shape, TypeMapper types) {
    this.shape = shape;
    this.types = types;
    this.mapping = ObjectMapping.of(shape);
    this.sources = new int[shape.components().size()];
    this.defaulted = new boolean[sources.length];
    this.metadataOnly = new boolean[sources.length];
    Arrays.fill(sources, NO_FIELD);
  }

  /**
   * Defines the request of an operation, which never occurs in a reply. It decodes to the states of
   * its fields, which {@link #assemble} combines with the metadata.
   *
   * @param bound the components that a route sets from its URL or its whole body. HTTP clients can
   *     set them even if they are not fields of the JSON object
   * @param inMetadata the components that a route binds to a header or a cookie. They have no
   *     field, because a proxy may control the header
   */
  void defineRequest(MessageType message, Set<String> bound, Set<String> inMetadata) {
    for (JsonField property : mapping.components()) {
      if (inMetadata.contains(property.javaName())) {
        metadataOnly[property.component()] = true;
      } else if (property.inRequests() || bound.contains(property.javaName())) {
        addProperty(property, true, false);
      }
    }
    message.define(fields, formerNumbers, (type, states) -> states);
    rejectUnknownFields(message);
  }

  /** Lets a request have only the fields that the type has, hides or declares droppable. */
  private void rejectUnknownFields(MessageType message) {
    if (types.skipsUnknownFields() || mapping.ignoresUnknownFields()) {
      return;
    }
    Set<Integer> known = new HashSet<>();
    fields.forEach(field -> known.add(field.number()));
    mapping.fields().forEach(field -> known.add(FieldNumbers.of(field.javaName())));
    mapping.ignoredNames().forEach(name -> known.add(FieldNumbers.of(name)));
    for (int i = 0; i < sources.length; i++) {
      for (Annotation annotation : shape.declaration(i).annotations()) {
        if (annotation instanceof ProtoNumber declared) {
          known.add(declared.value());
        }
      }
    }
    message.skipOnly(known::contains);
  }

  /** Defines a value that a request or reply contains. */
  void defineValue(MessageType message) {
    ValueMapping single = ValueMapping.of(shape);
    Conversion creator = single.creator().orElse(null);
    if (creator != null) {
      addCreator(creator, single.value());
    }
    single
        .value()
        .filter(value -> creator == null || !creator.shape().equals(value.shape()))
        .ifPresent(value -> add("value", false, value.shape(), value.function()));
    addProperties(creator == null, !single.annotated());
    message.define(
        fields,
        formerNumbers,
        creator == null
            ? (type, states) -> assemble(type, states, Map.of(), shape::create)
            : (type, states) -> ExternalValues.create(shape, creator, type.value(states, 0)));
    rejectUnknownFields(message);
  }

  /**
   * Adds the field for the parameter of a delegating {@code JsonCreator}. If the {@code JsonValue}
   * member has the same type, both use the field {@code value}.
   */
  private void addCreator(Conversion creator, Optional<Conversion> value) {
    if (value.isPresent() && value.get().shape().equals(creator.shape())) {
      add("value", true, creator.shape(), value.get().function());
    } else {
      add("input", true, creator.shape(), null);
    }
  }

  private void add(
      String name,
      boolean input,
      Shape value,
      @Nullable Function<Object, @Nullable Object> getter) {
    // The parentheses distinguish the number from that of a component with the same name.
    int number = FieldNumbers.of("(" + name + ")");
    fields.add(new ProtoField(name, name, name, number, types.field(value, false), input, getter));
  }

  private void addProperties(boolean requests, boolean replies) {
    for (JsonField property : mapping.fields()) {
      boolean input = requests && property.inRequests();
      boolean output = replies && property.inReplies();
      if (input || output) {
        addProperty(property, input, output);
      }
    }
  }

  private void addProperty(JsonField property, boolean input, boolean output) {
    int component = property.component();
    String javaName = property.javaName();
    boolean computed = component == JsonField.COMPUTED;
    boolean nullable =
        computed
            ? !property.shape().rawType().isPrimitive()
            : !property.required() && !shape.components().get(component).required();
    FieldCodec codec =
        types.field(property.shape(), nullable || property.inclusion().mayOmitValues());
    if (input) {
      sources[component] = fields.size();
      // Protobuf cannot distinguish an empty collection from an absent one, so it stays empty.
      defaulted[component] = nullable && codec instanceof SingularField;
    }
    // A getter whose type differs from its field's type needs a separate protobuf field.
    boolean converted = computed && mapping.component(javaName).isPresent();
    String jsonName = converted ? javaName + "Output" : javaName;
    List<Annotation> annotations =
        computed ? List.of() : shape.declaration(component).annotations();
    List<Integer> former =
        computed
            ? List.of()
            : FormerNames.ofComponent(shape, component).stream().map(FieldNumbers::of).toList();
    former.forEach(number -> formerNumbers.put(number, fields.size()));
    fields.add(
        new ProtoField(
            Identifiers.snakeCase(jsonName),
            jsonName,
            javaName,
            types
                .numbers()
                .choose(
                    shape.rawType().getSimpleName() + "." + javaName,
                    annotations,
                    FieldNumbers.of(converted ? javaName + "()" : javaName),
                    former),
            codec,
            input,
            output ? getter(property) : null));
  }

  private Function<Object, @Nullable Object> getter(JsonField property) {
    if (!property.inclusion().mayOmitValues()) {
      return owner -> property.value(shape, owner);
    }
    return owner -> {
      Object value = property.value(shape, owner);
      return property.inclusion().omits().test(value) ? null : value;
    };
  }

  /**
   * Creates the Java value from the states of the fields.
   *
   * @param metadata the values that the call's metadata binds, by component name
   */
  Object assemble(
      MessageType message,
      @Nullable Object[] states,
      Map<String, List<String>> metadata,
      Function<@Nullable Object[], Object> constructor) {
    @Nullable Object[] components = new Object[sources.length];
    for (int i = 0; i < components.length; i++) {
      int field = sources[i];
      boolean absent = field == NO_FIELD || states[field] == null;
      if (metadataOnly[i]) {
        components[i] = MetadataValues.read(shape, i, metadata);
      } else {
        components[i] =
            absent && (field == NO_FIELD || defaulted[i])
                ? ExternalValues.missingValue(shape, i)
                : message.value(states, field);
      }
    }
    try {
      return constructor.apply(components);
    } catch (RuntimeException rejected) {
      throw FieldProblem.rejectedBy(shape, rejected);
    }
  }
}
