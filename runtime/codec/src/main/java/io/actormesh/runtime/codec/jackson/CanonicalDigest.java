package io.actormesh.runtime.codec.jackson;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.jackson.CborTree.Elements;
import io.actormesh.runtime.codec.jackson.CborTree.Fields;
import io.actormesh.runtime.codec.jackson.CborTree.Tagged;
import io.actormesh.runtime.codec.value.FieldNote;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.util.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The hash of a stored value. It ignores the order of sets, maps and fields, which can differ
 * between JVMs, and fields with a default value, which a release can add. Keys that partners have
 * seen are derived from it, so the algorithm must not change.
 */
public final class CanonicalDigest {

  private static final Set<Object> DEFAULTS =
      Set.of(
          JsonToken.VALUE_NULL, false, 0L, 0f, 0d, new Elements(List.of()), new Fields(Map.of()));

  private static final HexFormat HEX = HexFormat.of();

  private final MessageDigest digest = Sha256.newDigest();

  /** The hexadecimal form of one part, in which it enters the hash of its parent. */
  private final byte[] text = new byte[4 * digest.getDigestLength()];

  private CanonicalDigest() {}

  public static String of(Shape shape, byte[] stored) throws IOException {
    return HEX.formatHex(new CanonicalDigest().hash(shape, CborTree.read(stored)));
  }

  /** Hashes a node of a {@link CborTree}, whose shape is null within a scalar. */
  private byte[] hash(@Nullable Shape shape, Object node) {
    if (node instanceof Tagged tagged) {
      return hash(shape, tagged.value());
    }
    if (shape instanceof Shape.Maybe maybe) {
      return hash(maybe.value(), node);
    }
    if (node instanceof Elements elements) {
      List<byte[]> parts = new ArrayList<>(elements.all().size());
      Shape element = shape instanceof Shape.Items items ? items.element() : null;
      elements.all().forEach(each -> parts.add(hash(element, each)));
      if (shape != null && Set.class.isAssignableFrom(shape.rawType())) {
        parts.sort(Arrays::compareUnsigned);
      }
      return combine('[', parts);
    }
    if (node instanceof Fields fields) {
      List<byte[]> parts = new ArrayList<>(fields.byName().size());
      fields
          .byName()
          .forEach(
              (name, value) -> {
                if (!(shape instanceof CompositeShape) || hasContent(name, value)) {
                  byte[] key = hash('k', name);
                  parts.add(
                      ByteBuffer.allocate(2 * key.length)
                          .put(key)
                          .put(hash(shapeOf(shape, name), value))
                          .array());
                }
              });
      parts.sort(Arrays::compareUnsigned);
      return combine('{', parts);
    }
    if (node instanceof Double || node instanceof Float) {
      // The decimal text of a floating-point number depends on the version of the JDK.
      return hash('f', Double.toHexString(((Number) node).doubleValue()));
    }
    if (node instanceof ByteBuffer bytes) {
      digest.update((byte) 'b');
      digest.update(bytes.duplicate());
      return digest.digest();
    }
    return hash(node instanceof String ? 's' : 'v', node.toString());
  }

  private byte[] hash(char kind, String content) {
    digest.update((byte) kind);
    return digest.digest(content.getBytes(UTF_8));
  }

  private byte[] combine(char kind, List<byte[]> parts) {
    digest.update((byte) kind);
    for (byte[] part : parts) {
      for (int i = 0; i < part.length; i++) {
        text[2 * i] = (byte) HEX.toHighHexDigit(part[i]);
        text[2 * i + 1] = (byte) HEX.toLowHexDigit(part[i]);
      }
      digest.update(text, 0, 2 * part.length);
    }
    return digest.digest();
  }

  private static boolean hasContent(String name, Object value) {
    return !name.equals(FieldNote.NAME)
        && !JacksonRecord.isNullMarker(name)
        && !DEFAULTS.contains(value);
  }

  private static @Nullable Shape shapeOf(@Nullable Shape parent, String name) {
    if (parent instanceof CompositeShape composite) {
      for (CompositeShape.Component component : composite.components()) {
        if (component.name().equals(name)) {
          return component.shape();
        }
      }
    }
    if (parent instanceof UnionShape union) {
      return union.members().stream()
          .filter(member -> member.name().equals(name))
          .map(UnionShape.Member::shape)
          .findFirst()
          .orElse(null);
    }
    return parent instanceof Shape.Entries entries ? entries.value() : null;
  }
}
