package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.CborTree.Elements;
import io.actormesh.runtime.codec.CborTree.Fields;
import io.actormesh.runtime.codec.CborTree.Tagged;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.util.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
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
final class CanonicalDigest {

  private static final Set<Object> DEFAULTS =
      Set.of(
          JsonToken.VALUE_NULL, false, 0L, 0f, 0d, new Elements(List.of()), new Fields(Map.of()));

  private CanonicalDigest() {}

  static String of(Shape shape, byte[] stored) throws IOException {
    return hash(shape, CborTree.read(stored));
  }

  /** Hashes a node of a {@link CborTree}, whose shape is null within a scalar. */
  private static String hash(@Nullable Shape shape, Object node) {
    if (node instanceof Tagged tagged) {
      return hash(shape, tagged.value());
    }
    if (shape instanceof Shape.Maybe maybe) {
      return hash(maybe.value(), node);
    }
    List<String> parts = new ArrayList<>();
    if (node instanceof Elements elements) {
      Shape element = shape instanceof Shape.Items items ? items.element() : null;
      elements.all().forEach(each -> parts.add(hash(element, each)));
      if (shape != null && Set.class.isAssignableFrom(shape.rawType())) {
        parts.sort(null);
      }
      return hash('[', utf8(String.join("", parts)));
    }
    if (node instanceof Fields fields) {
      fields
          .byName()
          .forEach(
              (name, value) -> {
                if (!(shape instanceof CompositeShape) || hasContent(name, value)) {
                  parts.add(hash('k', utf8(name)) + hash(shapeOf(shape, name), value));
                }
              });
      parts.sort(null);
      return hash('{', utf8(String.join("", parts)));
    }
    if (node instanceof Double || node instanceof Float) {
      // The decimal text of a floating-point number depends on the version of the JDK.
      return hash('f', utf8(Double.toHexString(((Number) node).doubleValue())));
    }
    return node instanceof ByteBuffer bytes
        ? hash('b', bytes.duplicate())
        : hash(node instanceof String ? 's' : 'v', utf8(node.toString()));
  }

  private static boolean hasContent(String name, Object value) {
    return !name.equals(FieldNote.NAME)
        && !JacksonRecord.isNullMarker(name)
        && !DEFAULTS.contains(value);
  }

  private static @Nullable Shape shapeOf(@Nullable Shape parent, String name) {
    if (parent instanceof CompositeShape composite) {
      return composite.components().stream()
          .filter(component -> component.name().equals(name))
          .map(CompositeShape.Component::shape)
          .findFirst()
          .orElse(null);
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

  private static ByteBuffer utf8(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  private static String hash(char kind, ByteBuffer content) {
    MessageDigest digest = Sha256.newDigest();
    digest.update((byte) kind);
    digest.update(content);
    return HexFormat.of().formatHex(digest.digest());
  }
}
