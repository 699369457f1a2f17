package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.MapKeyText;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes a map as an entry count followed by the key and value of each entry. */
final class KryoMap extends KryoValue {
  private final KryoValue key;
  private final KryoValue value;

  KryoMap(KryoValue key, KryoValue value) {
    super(KryoFieldFormat.CHUNK);
    this.key = key;
    this.value = value;
  }

  @Override
  public void write(Kryo kryo, Output out, Object map) {
    Map<?, ?> entries = (Map<?, ?>) map;
    boolean nullable = KryoCalls.writeCount(out, entries.values());
    for (Map.Entry<?, ?> entry : entries.entrySet()) {
      KryoCalls.write(kryo, out, key, entry.getKey());
      try {
        KryoCalls.writeElement(kryo, out, value, entry.getValue(), nullable);
      } catch (RuntimeException thrown) {
        throw KryoCalls.whileWriting(thrown).atKey(MapKeyText.write(entry.getKey()));
      }
    }
  }

  @Override
  Object read(Kryo kryo, Input in) {
    int header = in.readVarInt(true);
    boolean nullable = header < -1;
    int count = KryoBounds.requireCount(in, nullable ? ~header : header, 2);
    Map<Object, Object> entries = new LinkedHashMap<>();
    for (int i = 0; i < count; i++) {
      readInto(entries, kryo, in, nullable);
    }
    return entries;
  }

  private void readInto(Map<Object, Object> entries, Kryo kryo, Input in, boolean nullable) {
    Object entryKey = KryoCalls.read(kryo, in, key);
    try {
      if (entries.put(entryKey, KryoCalls.readElement(kryo, in, value, nullable)) != null) {
        throw FieldProblem.unreadable("duplicate map key");
      }
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).atKey(MapKeyText.write(entryKey));
    }
  }
}
