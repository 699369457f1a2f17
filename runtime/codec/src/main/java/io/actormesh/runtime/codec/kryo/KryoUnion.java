package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.UnionShape;
import io.actormesh.runtime.contract.WireNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Encodes a sealed interface as the ID of the concrete record type followed by the record. */
final class KryoUnion extends KryoValue {
  private final UnionShape shape;
  private final Map<Integer, KryoRecord> byId = new HashMap<>();
  private final Map<Class<?>, Numbered> byClass = new HashMap<>();

  private record Numbered(int id, KryoRecord value) {}

  KryoUnion(UnionShape shape) {
    super(KryoFieldFormat.CHUNK);
    this.shape = shape;
  }

  /**
   * Sets the serializers of the records that implement the interface. Must be called once before
   * first use. This is separate from the constructor because the types can be recursive: a record
   * can have a field of the interface type.
   */
  void init(List<KryoRecord> members) {
    for (int i = 0; i < members.size(); i++) {
      UnionShape.Member member = shape.members().get(i);
      byId.put(member.id(), members.get(i));
      for (String former : FormerNames.ofType(member.shape().rawType())) {
        byId.putIfAbsent(WireNames.tag(former), members.get(i));
      }
      for (Class<?> type : member.shape().valueClasses()) {
        byClass.put(type, new Numbered(member.id(), members.get(i)));
      }
    }
  }

  @Override
  public void write(Kryo kryo, Output out, Object value) {
    @Nullable Numbered member = byClass.get(value.getClass());
    if (member == null) {
      write(kryo, out, FieldProblem.requireKnownSubtype(value, byClass.keySet(), shape.rawType()));
      return;
    }
    out.writeInt(member.id());
    KryoCalls.write(kryo, out, member.value(), value);
  }

  @Override
  Object read(Kryo kryo, Input in) {
    int id = in.readInt();
    @Nullable KryoRecord member = byId.get(id);
    if (member == null) {
      throw FieldProblem.unreadable(
          "expected one of "
              + Expected.names(shape.members().stream().map(UnionShape.Member::name).toList())
              + ", found unknown record type ID "
              + Integer.toHexString(id));
    }
    return KryoCalls.read(kryo, in, member);
  }
}
