package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.jackson.CborCodec;
import io.actormesh.runtime.codec.jackson.CborText;
import io.actormesh.runtime.codec.value.MapKeyText;
import io.actormesh.runtime.contract.Shape;
import io.netty.buffer.ByteBufUtil;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes maps as {@linkplain CompactRuns runs} of keys and values. */
final class CompactMap implements CompactValue {

  private final Class<?> keyClass;
  private final MapKeyText keyText;
  private final CompactValue keys;
  private final CompactValue values;

  CompactMap(Shape.Entries shape, CompactValue keys, CompactValue values) {
    this.keyClass = shape.key().rawType();
    this.keyText = MapKeyText.of(shape.key());
    this.keys = keys;
    this.values = values;
  }

  @Override
  public void write(CompactOutput out, Object map) {
    out.enter();
    CompactRuns runs = new CompactRuns(out);
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) map).entrySet()) {
      Object key = entry.getKey();
      Object value = entry.getValue();
      if (key == null) {
        throw FieldProblem.unwritable("map key must not be null");
      }
      try {
        if (key instanceof String || key instanceof Character) {
          checkText(key.toString());
        }
        runs.add(value == null);
        // CBOR sends keys as text, so a map from an unchecked cast may have keys of another class.
        keys.write(out, keyClass.isInstance(key) ? key : keyText.read(keyText.text(key)));
        if (value != null || !values.isNullable()) {
          values.write(out, CompactValue.nonNull(value));
        }
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileWriting(thrown).atKey(keyText.text(key));
      }
    }
    runs.end();
    out.leave();
  }

  /** Rejects a key that would otherwise fail only when a deployment falls back to CBOR. */
  private static void checkText(String key) {
    if (CborText.requirePlainText(key).length() > CborCodec.MAX_KEY_BYTES / 3
        && ByteBufUtil.utf8Bytes(key) > CborCodec.MAX_KEY_BYTES) {
      throw FieldProblem.unwritable(
          "the map key exceeds the limit of " + CborCodec.MAX_KEY_BYTES + " bytes");
    }
  }

  @Override
  public Object read(CompactInput in) {
    in.enter();
    int header = CompactRuns.readHeader(in, values);
    Map<Object, @Nullable Object> entries =
        new LinkedHashMap<>((header & CompactRuns.COUNT) * 4 / 3 + 1);
    readRun(in, header, entries);
    while ((header & CompactRuns.MORE) != 0) {
      header = CompactRuns.readHeader(in, values);
      readRun(in, header, entries);
    }
    in.leave();
    return entries;
  }

  private void readRun(CompactInput in, int header, Map<Object, @Nullable Object> entries) {
    for (int following = (header & CompactRuns.COUNT) - 1; following >= 0; following--) {
      Object key = keys.read(in);
      try {
        Object value = CompactRuns.isNull(header, following) ? null : values.read(in);
        if (entries.put(key, value) != null) {
          throw FieldProblem.unreadable("duplicate map key");
        }
      } catch (RuntimeException thrown) {
        throw FieldProblem.whileReading(thrown).atKey(keyText.text(key));
      }
    }
  }
}
