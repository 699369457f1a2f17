package io.actormesh.runtime.codec.stored;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.compact.LocalCopies;
import io.actormesh.runtime.codec.jackson.CanonicalDigest;
import io.actormesh.runtime.codec.jackson.CborTree;
import io.actormesh.runtime.codec.jackson.JacksonValue;
import io.actormesh.runtime.codec.jackson.JacksonValues;
import io.actormesh.runtime.codec.jackson.UnknownFields;
import io.actormesh.runtime.codec.jackson.ValueCodec;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonTarget;
import io.actormesh.runtime.codec.json.JsonValues;
import io.actormesh.runtime.codec.value.Drift;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.codec.value.RecordFields;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.Shapes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Encodes values of one shape for persistent storage, so that later releases can read them. Uses
 * the same CBOR encoding as messages between nodes.
 */
public final class StoredCodec {

  private final Shape shape;
  private final ValueCodec codec;
  private final Map<CompositeShape, RecordFields> rules = new ConcurrentHashMap<>();

  /** The result of {@link #copier}, which most codecs never need. */
  private final AtomicReference<Optional<UnaryOperator<Object>>> copier = new AtomicReference<>();

  /** The writer of {@link #toJson}, which is created by reflection on first use. */
  private volatile @Nullable JacksonValue json;

  /** Creates a codec for values of the given shape. */
  public StoredCodec(Shape shape) {
    this.shape = shape;
    this.codec = new ValueCodec(new JacksonValues(JacksonFormat.STORED).of(shape));
  }

  /**
   * Encodes a value.
   *
   * @throws CodecException if a field cannot be encoded; the message names the field
   */
  public byte[] encode(Object stored) {
    return codec.encode(stored);
  }

  /**
   * Decodes a stored value.
   *
   * @throws CodecException if the bytes are not a valid value, or if the result would lack the
   *     content of a stored field; the message names the field
   */
  public Object decode(byte[] bytes) {
    return decode(bytes, new Drift());
  }

  /**
   * Decodes a stored value, and records how its writer's types differ from the current ones.
   *
   * @throws CodecException if the bytes are not a valid value, or if {@code drift} finds a loss
   */
  public Object decode(byte[] bytes, Drift drift) {
    Object value = codec.decode(bytes, drift);
    Optional<String> loss = drift.findLoss();
    if (loss.isPresent()) {
      throw new CodecException(CodecException.Problem.NOT_READABLE, loss.get());
    }
    return value;
  }

  /**
   * Returns a function that copies the mutable parts of a decoded value. It is absent if a record
   * has a component that is not stored, because the shape does not show whether that is mutable.
   */
  public Optional<UnaryOperator<Object>> copier() {
    return copier.updateAndGet(known -> known != null ? known : newCopier());
  }

  private Optional<UnaryOperator<Object>> newCopier() {
    return Shapes.parts(shape).stream().anyMatch(StoredCodec::omitsComponent)
        ? Optional.empty()
        : Optional.of(LocalCopies.ofMutable(shape));
  }

  private static boolean omitsComponent(Shape part) {
    return part instanceof CompositeShape record
        && !record.isWrapper()
        && record.rawType().isRecord()
        && record.rawType().getRecordComponents().length > record.components().size();
  }

  /**
   * Returns a hash of a value's stored form that is the same in every JVM.
   *
   * @throws CodecException if the value cannot be encoded
   */
  public String digest(Object stored) {
    try {
      return CanonicalDigest.of(shape, encode(stored));
    } catch (IOException malformed) {
      throw FieldProblem.whileReading(malformed).toCodecException();
    }
  }

  /** Returns a stored subtype's value without its name, or empty if the bytes hold no subtype. */
  public static Optional<byte[]> unwrapSubtype(byte[] bytes) {
    try {
      Object tree = CborTree.read(bytes);
      Object root = tree instanceof CborTree.Tagged tagged ? tagged.value() : tree;
      return root instanceof CborTree.Fields fields && fields.byName().size() == 1
          ? Optional.of(CborTree.write(fields.byName().values().iterator().next()))
          : Optional.empty();
    } catch (IOException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Adds the unknown fields of a stored value to the encoded value that replaces it.
   *
   * @param earlierCodec the codec of the stored value, because a state can change its type
   */
  public UnknownFields.Result keepUnknownFields(
      StoredCodec earlierCodec, byte[] earlier, byte[] later) {
    try {
      return UnknownFields.copy(
          earlierCodec.shape,
          earlier,
          shape,
          later,
          part -> rules.computeIfAbsent(part, unused -> new RecordFields(part, true)));
    } catch (IOException malformed) {
      throw FieldProblem.whileReading(malformed).toCodecException();
    }
  }

  /**
   * Returns a value as JSON for operators, in the format of {@code DiagnosticJson}.
   *
   * @throws CodecException if the value cannot be encoded
   */
  public String toJson(Object stored) {
    JacksonValue writer = json;
    if (writer == null) {
      writer = new JsonValues(JsonTarget.DIAGNOSTIC).of(shape);
      json = writer;
    }
    return new String(JsonMessages.write(writer, stored), StandardCharsets.UTF_8);
  }
}
