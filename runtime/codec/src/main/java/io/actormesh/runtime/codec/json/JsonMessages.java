package io.actormesh.runtime.codec.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.MessageValidator;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.value.AbsentValues;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes messages and replies as JSON for HTTP clients. Parsing is strict and reports the
 * specific error: an unknown, missing or duplicate field, a wrong type (unless {@link InputRules}
 * allow a conversion), a null in a non-nullable field, trailing content, invalid UTF-8, or nesting
 * deeper than 100 levels.
 *
 * <p>Records and maps are encoded as objects, collections as arrays, enums as their names, {@code
 * java.time} values as ISO-8601 text, and {@code byte[]} as Base64. A sealed interface is encoded
 * as an object with a single field: {@code {"card": {"number": "…"}}}. Fields that are {@code
 * Optional}, {@code @Nullable} or collections may be omitted. An {@code Optional} of an {@code
 * Optional} distinguishes an omitted field from an explicit null. Replies omit null fields and
 * empty optionals. Jackson annotations change these rules; see {@link ObjectMapping}.
 *
 * <p>This class is thread-safe. One instance serves all contracts of a node.
 */
public final class JsonMessages {
  private final Map<Operation<?>, JsonCodecs> codecsByOperation = new ConcurrentHashMap<>();
  private final Map<Shape, JacksonValue> codecsByShape = new ConcurrentHashMap<>();

  private final Map<Shape, JacksonValue> requestCodecsByShape = new ConcurrentHashMap<>();
  private final MessageValidator validator;
  private final InputRules rules;

  private record JsonCodecs(
      JsonObject message,
      JsonBody body,
      JsonParameters parameters,
      @Nullable JacksonValue reply,
      @Nullable JacksonValue replyElement,
      @Nullable JacksonValue argumentElement,
      MessageValidator.Check elementCheck) {}

  /** Creates an instance. The codecs of each operation are built on first use. */
  public JsonMessages() {
    this(MessageValidator.DEFAULT, InputRules.STRICT);
  }

  /**
   * Creates an instance that checks the elements of streams with the given validator, and that may
   * be lenient.
   */
  public JsonMessages(MessageValidator validator, InputRules rules) {
    this.rules = rules;
    this.validator = validator;
  }

  /**
   * Reads a message and leaves its reply ref null. Use {@link Operation#withReplyTo} to set the
   * reply ref.
   *
   * @param json the request body; an empty body is treated as an empty object
   * @param parameters the values of the path and query parameters, keyed by component name
   * @throws JsonProblem if the body and parameters do not form a valid message
   */
  public <C> C read(Operation<C> operation, byte[] json, Map<String, String> parameters) {
    return read(operation, json, parameters, null);
  }

  /** Reads a message like {@link #read(Operation, byte[], Map)} and sets its reply ref. */
  public <C> C read(
      Operation<C> operation,
      byte[] json,
      Map<String, String> parameters,
      @Nullable ActorRef<?> replyTo) {
    return readRepeated(operation, json, JsonParameters.toMultiValued(parameters), replyTo);
  }

  /**
   * Reads a message like {@link #read(Operation, byte[], Map)}, but allows repeated parameters. A
   * list or set field receives all values of its parameter.
   */
  public <C> C readRepeated(
      Operation<C> operation,
      byte[] json,
      Map<String, List<String>> parameters,
      @Nullable ActorRef<?> replyTo) {
    return read(operation, json, parameters, replyTo, null);
  }

  /**
   * Reads a message that may have a streamed argument.
   *
   * @param json the request body; an empty body or a JSON {@code null} is treated as an empty
   *     object
   * @param parameters the values of the path and query parameters, keyed by component name
   * @param replyTo the reply ref of the message, or null to set it later
   * @param argument the streamed argument, or null to use a failing placeholder until {@link
   *     Operation#withArgument} replaces it
   * @throws JsonProblem if the body and parameters do not form a valid message
   */
  public <C> C read(
      Operation<C> operation,
      byte[] json,
      Map<String, List<String>> parameters,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> argument) {
    return read(
        operation, JsonBinding.DEFAULT, json, parameters, BodyParts.NONE, replyTo, argument);
  }

  /**
   * Reads a message whose components may be bound to the whole body, to headers and to cookies.
   *
   * @param parameters the values of the path and query parameters, headers and cookies, keyed by
   *     component name
   * @throws JsonProblem if the body and parameters do not form a valid message
   */
  public <C> C read(
      Operation<C> operation,
      JsonBinding binding,
      byte[] json,
      Map<String, List<String>> parameters,
      BodyParts parts,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> argument) {
    JsonCodecs codecs = codecsFor(operation);
    try {
      @Nullable Object[] fields = codecs.message().newFieldArray();
      FieldProblem problems = codecs.body().readInto(fields, json, binding);
      codecs.parameters().setFiles(fields, parts);
      problems = codecs.body().readParts(fields, parts.json(), problems);
      problems = codecs.parameters().readInto(fields, parameters, binding, problems);
      if (problems == null) {
        codecs.body().checkPresent(fields, binding);
      }
      codecs.message().applyDefaults(fields, problems);
      return create(operation, fields, replyTo, argument);
    } catch (IOException | RuntimeException thrown) {
      throw toJsonProblem(thrown);
    }
  }

  /**
   * Writes a reply. For a {@code StatusReply}, pass the wrapped value.
   *
   * @throws CodecException if the reply cannot be encoded; the message names the field
   */
  public byte[] writeReply(Operation<?> operation, Object reply) {
    JacksonValue type = codecsFor(operation).reply();
    if (type == null) {
      throw noSingleReply();
    }
    return write(type, reply);
  }

  static CodecException noSingleReply() {
    return FieldProblem.unwritable(
            "the operation has no single reply because it is one-way or replies with a stream")
        .toCodecException();
  }

  /**
   * Writes a part of a reply, such as one component, or a union member without its name.
   *
   * @throws CodecException if the value cannot be encoded; the message names the field
   */
  public byte[] writeValue(Shape shape, Object value) {
    return write(replyCodec(shape), value);
  }

  private JacksonValue replyCodec(Shape shape) {
    JacksonValue type = codecsByShape.get(shape);
    return type != null
        ? type
        : codecsByShape.computeIfAbsent(shape, new JsonValues(JsonTarget.REPLY)::of);
  }

  /**
   * Writes an element of a streamed reply.
   *
   * @throws CodecException if the element cannot be encoded; the message names the field
   */
  public byte[] writeElement(Operation<?> operation, Object element) {
    JacksonValue type = codecsFor(operation).replyElement();
    if (type == null) {
      throw FieldProblem.unwritable("the operation does not reply with a stream")
          .toCodecException();
    }
    return write(type, element);
  }

  /**
   * Reads an element of a streamed argument, with the same strict rules as for a message.
   *
   * @throws JsonProblem if the element is invalid; the reported path is relative to the element
   */
  public Object readArgumentElement(Operation<?> operation, byte[] json) {
    JacksonValue type = codecsFor(operation).argumentElement();
    if (type == null) {
      throw toJsonProblem(FieldProblem.unreadable("the operation has no streamed argument"));
    }
    Object element = read(type, json);
    try {
      return codecsFor(operation).elementCheck().require(element);
    } catch (RuntimeException thrown) {
      throw toJsonProblem(thrown);
    }
  }

  /**
   * Reads the result of {@link #writeReply} or {@link #writeElement}, and skips unknown fields.
   *
   * @throws JsonProblem if the JSON is not a value of the operation's type
   */
  public Object readReply(Operation<?> operation, byte[] json) {
    JsonCodecs codecs = codecsFor(operation);
    JacksonValue type = operation.streamsReply() ? codecs.replyElement() : codecs.reply();
    if (type == null) {
      throw toJsonProblem(FieldProblem.unreadable("the operation is one-way"));
    }
    return read(type, json);
  }

  /**
   * Recreates a declared error. Unknown fields are skipped, and missing ones get default values.
   *
   * @param shape the shape of the error, whose last component is the message
   * @param fields the JSON of the error's fields, by their Java names
   * @throws JsonProblem if a field is invalid
   */
  public Throwable readError(CompositeShape shape, String message, Map<String, byte[]> fields) {
    @Nullable Object[] values = new @Nullable Object[shape.components().size()];
    for (int i = 0; i < values.length - 1; i++) {
      Shape field = shape.components().get(i).shape();
      byte[] json = fields.get(shape.components().get(i).name());
      values[i] = json == null ? AbsentValues.defaultValue(field) : read(replyCodec(field), json);
    }
    values[values.length - 1] = message;
    return (Throwable) shape.create(values);
  }

  private static Object read(JacksonValue type, byte[] json) {
    try (JsonParser in = StrictJson.parser(json)) {
      in.nextToken();
      Object value = type.read(in);
      if (in.nextToken() != null) {
        throw FieldProblem.unreadable("unexpected trailing content after the JSON value");
      }
      return value;
    } catch (IOException | RuntimeException thrown) {
      throw toJsonProblem(thrown);
    }
  }

  /**
   * Writes a message without its reply ref, in the format that {@link #read} accepts. The result
   * includes write-only fields, so use {@link DiagnosticJson} to show a real message.
   *
   * @throws CodecException if the message cannot be encoded; the exception names the field
   */
  public <C> byte[] writeMessage(Operation<C> operation, C message) {
    return write(codecsFor(operation).message(), message);
  }

  /**
   * Writes one component of a message, for a route that binds it to the whole body.
   *
   * @throws CodecException if the value cannot be encoded; the exception names the field
   */
  public byte[] writeBody(Shape shape, Object value) {
    return write(
        requestCodecsByShape.computeIfAbsent(
            shape, any -> new JsonValues(JsonTarget.REQUEST).of(shape)),
        value);
  }

  /**
   * Returns the JSON of a value in a request, after verifying that it can be decoded. Throws an
   * exception if decoding fails.
   */
  static byte[] requestSample(Shape shape, Object value) {
    JacksonValue type = new JsonValues(JsonTarget.REQUEST).of(shape);
    byte[] written = write(type, value);
    read(type, written);
    return written;
  }

  private JsonCodecs codecsFor(Operation<?> operation) {
    JsonCodecs codecs = codecsByOperation.get(operation);
    return codecs != null ? codecs : codecsByOperation.computeIfAbsent(operation, this::build);
  }

  private JsonCodecs build(Operation<?> operation) {
    JsonValues requests = new JsonValues(JsonTarget.REQUEST, rules);
    JsonValues replies = new JsonValues(JsonTarget.REPLY);
    JsonObject message = requests.message(operation.message());
    return new JsonCodecs(
        message,
        new JsonBody(message),
        new JsonParameters(message.mapping(), rules.converts()),
        operation.reply().map(replies::of).orElse(null),
        operation.replyElement().map(replies::of).orElse(null),
        operation.argumentElement().map(requests::of).orElse(null),
        validator.elementCheck(operation));
  }

  private static <C> C create(
      Operation<C> operation,
      @Nullable Object[] fields,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> argument) {
    try {
      return argument == null
          ? operation.create(fields, replyTo)
          : operation.create(fields, replyTo, argument);
    } catch (RuntimeException rejected) {
      throw FieldProblem.rejectedBy(operation.message(), rejected);
    }
  }

  private static JsonProblem toJsonProblem(Exception thrown) {
    FieldProblem problem = FieldProblem.whileReading(thrown);
    return new JsonProblem("$" + problem.path(), problem.problem(), problem.fieldErrors());
  }

  public static byte[] write(JacksonValue type, Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = StrictJson.FACTORY.createGenerator(bytes)) {
      out.disable(JsonGenerator.Feature.AUTO_CLOSE_JSON_CONTENT);
      type.writeNonNull(out, value);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileWriting(thrown).toCodecException();
    }
    return bytes.toByteArray();
  }
}
