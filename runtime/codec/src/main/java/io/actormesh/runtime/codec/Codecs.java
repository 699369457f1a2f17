package io.actormesh.runtime.codec;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The built-in codecs. Both codecs omit the reply ref, limit the size of their input and
 * instantiate only the classes of the contract. They tolerate added, removed and renamed fields, as
 * {@link RecordFields} describes.
 */
public final class Codecs {
  private static final PayloadCodec CBOR = new CborCodec(ReferenceText.UNSUPPORTED);
  private static final PayloadCodec KRYO = new KryoCodec(ReferenceText.UNSUPPORTED);
  private static final Map<String, PayloadCodec> BY_NAME =
      Map.of(CBOR.name(), CBOR, KRYO.name(), KRYO);

  private Codecs() {}

  /**
   * Returns the CBOR codec, which is the default. Its output is self-describing and can be read
   * with common tools.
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

  /**
   * Returns the codec with the given name for a node. Unlike the other codecs of this class, it can
   * encode actor references.
   *
   * @throws IllegalArgumentException if the name is neither {@code cbor} nor {@code kryo}
   */
  public static PayloadCodec named(String name, ReferenceText references) {
    return named(name) == CBOR ? new CborCodec(references) : new KryoCodec(references);
  }

  /**
   * Returns the codec with the given name.
   *
   * @throws IllegalArgumentException if the name is neither {@code cbor} nor {@code kryo}
   */
  public static PayloadCodec named(String name) {
    @Nullable PayloadCodec codec = BY_NAME.get(name);
    if (codec == null) {
      throw new IllegalArgumentException("codec: " + name + " (expected: cbor or kryo)");
    }
    return codec;
  }
}
