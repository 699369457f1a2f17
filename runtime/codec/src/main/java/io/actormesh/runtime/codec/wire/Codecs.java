package io.actormesh.runtime.codec.wire;

import io.actormesh.runtime.codec.PayloadCodec;
import io.actormesh.runtime.codec.ReferenceText;
import io.actormesh.runtime.codec.compact.CompactCodec;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.kryo.KryoCodec;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The built-in codecs. All codecs omit the reply ref, limit the size of their input and instantiate
 * only the classes of the contract. CBOR and Kryo tolerate added, removed and renamed fields, as
 * {@code RecordFields} describes.
 */
public final class Codecs {
  private static final PayloadCodec CBOR = new CborCodec(ReferenceText.UNSUPPORTED);
  private static final PayloadCodec KRYO = new KryoCodec(ReferenceText.UNSUPPORTED);
  private static final PayloadCodec COMPACT = new CompactCodec(ReferenceText.UNSUPPORTED);
  private static final Map<String, PayloadCodec> BY_NAME =
      Map.of(CBOR.name(), CBOR, KRYO.name(), KRYO, COMPACT.name(), COMPACT);

  private Codecs() {}

  /**
   * Returns the CBOR codec, which every node can read. Its output is self-describing and can be
   * read with common tools.
   */
  public static PayloadCodec cbor() {
    return CBOR;
  }

  /**
   * Returns the Kryo codec. It is faster and more compact than CBOR, but its output cannot be
   * decoded without the contract.
   */
  public static PayloadCodec kryo() {
    return KRYO;
  }

  /** Returns the positional codec, which is the fastest but requires equal schemas. */
  public static PayloadCodec compact() {
    return COMPACT;
  }

  /** Returns the codec with the given name for messages without actor references, if it exists. */
  public static Optional<PayloadCodec> builtIn(String name) {
    return Stream.of(compact(), cbor(), kryo())
        .filter(codec -> codec.name().equals(name))
        .findFirst();
  }

  /** Returns whether the named codec can carry calls between two compatible schemas. */
  public static boolean suitsSchemas(String name, String schema, String otherSchema) {
    return !name.equals(CompactCodec.NAME) || schema.equals(otherSchema);
  }

  /**
   * Returns the codec with the given name for a node. Unlike the other codecs of this class, it can
   * encode actor references.
   *
   * @throws IllegalArgumentException if no codec has the name
   */
  public static PayloadCodec named(String name, ReferenceText references) {
    return switch (named(name).name()) {
      case CompactCodec.NAME -> new CompactCodec(references);
      case "kryo" -> new KryoCodec(references);
      default -> new CborCodec(references);
    };
  }

  /**
   * Returns the codec with the given name.
   *
   * @throws IllegalArgumentException if no codec has the name
   */
  public static PayloadCodec named(String name) {
    @Nullable PayloadCodec codec = BY_NAME.get(name);
    if (codec == null) {
      throw new IllegalArgumentException("codec: " + name + " (expected: cbor or kryo)");
    }
    return codec;
  }
}
