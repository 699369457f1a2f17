package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.jackson.JacksonCollection;
import io.actormesh.runtime.codec.jackson.JacksonEmptyReply;
import io.actormesh.runtime.codec.jackson.JacksonEnum;
import io.actormesh.runtime.codec.jackson.JacksonFile;
import io.actormesh.runtime.codec.jackson.JacksonMap;
import io.actormesh.runtime.codec.jackson.JacksonOptional;
import io.actormesh.runtime.codec.jackson.JacksonReference;
import io.actormesh.runtime.codec.jackson.JacksonScalars;
import io.actormesh.runtime.codec.jackson.JacksonUnion;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.mapping.ObjectMapping;
import io.actormesh.runtime.codec.mapping.ValueMapping;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.contract.UnionShape;
import java.util.HashMap;
import java.util.Map;

/** Creates the JSON encoder and decoder for a shape, which apply the type's Jackson annotations. */
public final class JsonValues {
  private static final JacksonFormat JSON = JacksonFormat.JSON;

  private final JsonTarget target;
  private final Map<Shape, JacksonValue> cache = new HashMap<>();

  /** Whether the decoders skip the fields that they do not know. */
  final boolean ignoresUnknown;

  /** Whether the decoders read the fields of replies instead of those of requests. */
  final boolean readsReplies;

  private final boolean converts;

  public JsonValues(JsonTarget target) {
    this(target, InputRules.STRICT);
  }

  JsonValues(JsonTarget target, InputRules rules) {
    this.ignoresUnknown = rules == InputRules.IGNORING;
    this.converts = rules.converts();
    this.target = target;
    this.readsReplies = target == JsonTarget.REPLY;
  }

  public JacksonValue of(Shape shape) {
    if (shape instanceof Shape.Scalar scalar) {
      if (readsReplies && scalar.rawType() == String.class) {
        // Like a reply from a node, one in JSON can have an unpaired surrogate.
        return JacksonScalars.of(scalar, JacksonFormat.WIRE);
      }
      JacksonValue value = converts ? LenientScalar.of(scalar) : JacksonScalars.of(scalar, JSON);
      return readsReplies ? JsonReplyFloat.of(scalar, value) : value;
    }
    if (shape instanceof Shape.Constants constants) {
      return target == JsonTarget.DIAGNOSTIC
          ? new JacksonEnum(constants, JSON)
          : new JsonEnum(constants);
    }
    if (shape instanceof Shape.Maybe maybe) {
      return new JacksonOptional(of(maybe.value()));
    }
    // The format affects only reading. Like a reply from a node, one in JSON can have null
    // elements.
    JacksonFormat elements = readsReplies ? JacksonFormat.WIRE : JSON;
    if (shape instanceof Shape.Items items) {
      return new JacksonCollection(items, of(items.element()), elements);
    }
    if (shape instanceof Shape.Entries entries) {
      return new JacksonMap(keys(entries.key()), of(entries.value()), elements);
    }
    if (target == JsonTarget.DIAGNOSTIC && Shapes.isFile(shape)) {
      return new JacksonFile(FileAddresses.UNSUPPORTED, JSON);
    }
    if (shape instanceof Shape.Reference reference) {
      return new JacksonReference(reference, ReferenceText.UNSUPPORTED, JSON);
    }
    if (shape instanceof Shape.Nothing nothing) {
      return new JacksonEmptyReply(nothing, JSON);
    }
    JacksonValue cached = cache.get(shape);
    if (cached != null) {
      return cached;
    }
    return shape instanceof UnionShape union ? union(union) : composite((CompositeShape) shape);
  }

  /** Returns the codec of a message, which is always an object. */
  JsonObject message(CompositeShape shape) {
    JsonObject object = new JsonObject(ObjectMapping.of(shape));
    object.init(this, target);
    return object;
  }

  private MapKeyText keys(Shape key) {
    return key instanceof Shape.Constants constants && target != JsonTarget.DIAGNOSTIC
        ? new JsonEnum(constants)
        : MapKeyText.of(key);
  }

  // A codec is cached before it is initialized, because its type can be recursive.
  private JacksonValue composite(CompositeShape shape) {
    if (shape.jsonForm().isPresent()) {
      return new JsonEmbedded(shape, readsReplies);
    }
    JsonObject object = new JsonObject(ObjectMapping.of(shape));
    ValueMapping mapping = ValueMapping.of(shape);
    if (!mapping.annotated() && mapping.creator().isEmpty()) {
      cache.put(shape, object);
      object.init(this, target);
      return object;
    }
    JsonSingleValue single = new JsonSingleValue(shape, mapping, object);
    cache.put(shape, single);
    object.init(this, target);
    single.init(this, target);
    return single;
  }

  private JacksonValue union(UnionShape shape) {
    JacksonUnion value = new JacksonUnion(shape);
    cache.put(shape, value);
    value.init(shape.members().stream().map(member -> of(member.shape())).toList(), JSON);
    return value;
  }
}
