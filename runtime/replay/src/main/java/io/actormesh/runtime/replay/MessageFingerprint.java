package io.actormesh.runtime.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormFile;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.contract.UnknownSubclasses;
import io.actormesh.runtime.util.Sha256;
import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * Computes a hash of a message that depends only on its values, and not on the transport, the codec
 * or the JVM. Hashes are stored, so the algorithm must never change. This class is thread-safe.
 *
 * <ul>
 *   <li>The order of record components, set elements and map entries is irrelevant.
 *   <li>A component is omitted if it is null, empty, or a primitive zero or false. Transports
 *       differ in how they represent such values, and an added component must not change the hash.
 *   <li>The trailing zeros of a {@code BigDecimal} are irrelevant.
 *   <li>A file is represented by its name, its media type and the digest of its contents.
 * </ul>
 */
public final class MessageFingerprint {

  private static final int HASH_BYTES = 16;

  private final Shape message;

  /** Receives each scalar outside a set or map, and returns whether the hash omits it. */
  private final Predicate<Object> omitted;

  private final Map<CompositeShape, int[]> componentsByName;

  public MessageFingerprint(Shape message) {
    this(message, any -> false, new ConcurrentHashMap<>());
  }

  private MessageFingerprint(
      Shape message, Predicate<Object> omitted, Map<CompositeShape, int[]> componentsByName) {
    this.message = message;
    this.omitted = omitted;
    this.componentsByName = componentsByName;
  }

  MessageFingerprint omitting(Predicate<Object> scalars) {
    return new MessageFingerprint(message, scalars, componentsByName);
  }

  private MessageFingerprint exact() {
    return omitting(any -> false);
  }

  /** Returns the hash of a message. The salt prevents guessing a message from its stored hash. */
  public ByteString of(Object value, String salt) {
    MessageDigest digest = Sha256.newDigest();
    putText(digest, salt);
    put(digest, message, value);
    return finish(digest);
  }

  public static ByteString ofText(String text) {
    MessageDigest digest = Sha256.newDigest();
    putText(digest, text);
    return finish(digest);
  }

  private void put(MessageDigest out, Shape shape, @Nullable Object value) {
    out.update((byte) (value == null ? 0 : 1));
    if (value == null) {
      return;
    }
    if (value instanceof FormFile file) {
      putText(out, file.name());
      putText(out, file.mediaType());
      putScalar(out, file.storage().sha256());
    } else if (shape instanceof CompositeShape composite) {
      putComposite(out, composite, value);
    } else if (shape instanceof UnionShape union) {
      putUnion(out, union, value);
    } else if (shape instanceof Shape.Maybe maybe) {
      put(out, maybe.value(), ((Optional<?>) value).orElse(null));
    } else if (shape instanceof Shape.Items items && items.rawType() == Set.class) {
      putUnordered(
          out, (Collection<?>) value, (each, item) -> exact().put(each, items.element(), item));
    } else if (shape instanceof Shape.Items items) {
      putCount(out, ((Collection<?>) value).size());
      ((Collection<?>) value).forEach(item -> put(out, items.element(), item));
    } else if (shape instanceof Shape.Entries entries) {
      putUnordered(
          out,
          ((Map<?, ?>) value).entrySet(),
          (each, entry) -> {
            exact().put(each, entries.key(), entry.getKey());
            exact().put(each, entries.value(), entry.getValue());
          });
    } else if (!(shape instanceof Shape.Nothing)
        && !(shape instanceof Shape.Reference)
        && !omitted.test(value)) {
      putScalar(out, value);
    }
  }

  private void putComposite(MessageDigest out, CompositeShape shape, Object record) {
    if (record instanceof Enum<?> constant) {
      putText(out, constant.name());
    }
    for (int index : componentsByName.computeIfAbsent(shape, MessageFingerprint::sortByName)) {
      CompositeShape.Component component = shape.components().get(index);
      Object value = shape.value(record, index);
      if (!isDefault(component.shape(), value)) {
        putText(out, component.name());
        put(out, component.shape(), value);
      }
    }
    putText(out, "");
  }

  private static int[] sortByName(CompositeShape shape) {
    return IntStream.range(0, shape.components().size())
        .boxed()
        .sorted(Comparator.comparing(index -> shape.components().get(index).name()))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  private static boolean isDefault(Shape shape, @Nullable Object value) {
    if (value == null) {
      return true;
    }
    if (shape.rawType().isPrimitive()) {
      return value instanceof Number number
          ? number.doubleValue() == 0
          : value.equals(false) || value.equals('\0');
    }
    return value.equals("")
        || value.equals(Optional.empty())
        || (value instanceof Collection<?> items && items.isEmpty())
        || (value instanceof Map<?, ?> entries && entries.isEmpty())
        || (value.getClass().isArray() && Array.getLength(value) == 0);
  }

  private void putUnion(MessageDigest out, UnionShape union, Object value) {
    Class<?> type =
        value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
    for (UnionShape.Member member : union.members()) {
      if (member.shape().rawType() == type) {
        putText(out, member.name());
        putComposite(out, member.shape(), value);
        return;
      }
    }
    Object known =
        UnknownSubclasses.replace(
                value,
                other -> union.members().stream().anyMatch(each -> each.shape().rawType() == other))
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        UnknownSubclasses.describe(type, union.rawType())));
    putUnion(out, union, known);
  }

  private static <T> void putUnordered(
      MessageDigest out, Collection<T> items, BiConsumer<MessageDigest, T> writer) {
    List<byte[]> hashes = new ArrayList<>(items.size());
    MessageDigest each = Sha256.newDigest();
    for (T item : items) {
      writer.accept(each, item);
      hashes.add(each.digest());
    }
    hashes.sort(Arrays::compareUnsigned);
    putCount(out, hashes.size());
    hashes.forEach(out::update);
  }

  private static void putScalar(MessageDigest out, Object value) {
    if (value instanceof byte[] bytes) {
      putCount(out, bytes.length);
      out.update(bytes);
    } else if (value.getClass().isArray()) {
      putCount(out, Array.getLength(value));
      for (int i = 0; i < Array.getLength(value); i++) {
        putScalar(out, Array.get(value, i));
      }
    } else if (value instanceof Double || value instanceof Float) {
      // The decimal form of a floating-point number differs between JDK versions.
      putText(out, Double.toHexString(((Number) value).doubleValue()));
    } else if (value instanceof BigDecimal decimal) {
      putText(out, decimal.stripTrailingZeros().toString());
    } else {
      putText(out, value instanceof Enum<?> constant ? constant.name() : value.toString());
    }
  }

  private static void putText(MessageDigest out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    putCount(out, bytes.length);
    out.update(bytes);
  }

  private static void putCount(MessageDigest out, int count) {
    for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
      out.update((byte) (count >>> shift));
    }
  }

  private static ByteString finish(MessageDigest digest) {
    return ByteString.fromArray(digest.digest(), 0, HASH_BYTES);
  }
}
