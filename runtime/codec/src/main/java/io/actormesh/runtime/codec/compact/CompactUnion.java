package io.actormesh.runtime.codec.compact;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.UnionShape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Encodes a member of a union as an index and a record. The index refers to the sorted names in the
 * schema, which include former names.
 */
final class CompactUnion implements CompactValue {

  /** A member and the index of one of its names. */
  private record Member(int index, String name, CompactRecord codec) {}

  private final UnionShape shape;
  private final Map<Class<?>, Member> byClass = new HashMap<>();
  private final List<Member> byIndex = new ArrayList<>();

  CompactUnion(UnionShape shape) {
    this.shape = shape;
  }

  /**
   * Sets the codecs of the members. Must be called once before first use. This is separate from the
   * constructor because the types can be recursive.
   */
  void init(Function<CompositeShape, CompactRecord> codecs) {
    Map<String, UnionShape.Member> byName = new TreeMap<>();
    shape.members().forEach(member -> byName.put(member.name(), member));
    for (UnionShape.Member member : shape.members()) {
      FormerNames.ofType(member.shape().rawType())
          .forEach(former -> byName.putIfAbsent(former, member));
    }
    byName.forEach(
        (name, declared) -> {
          Member member = new Member(byIndex.size(), name, codecs.apply(declared.shape()));
          byIndex.add(member);
          if (name.equals(declared.name())) {
            declared.shape().valueClasses().forEach(type -> byClass.put(type, member));
          }
        });
  }

  @Override
  public void write(CompactOutput out, Object value) {
    Member member = byClass.get(value.getClass());
    if (member == null) {
      write(out, FieldProblem.requireKnownSubtype(value, byClass.keySet(), shape.rawType()));
      return;
    }
    out.enter();
    out.writeUnsigned(member.index());
    member.codec().write(out, value);
    out.leave();
  }

  @Override
  public Object read(CompactInput in) {
    Member member = byIndex.get(in.readIndex(byIndex.size()));
    try {
      in.enter();
      Object value = member.codec().read(in);
      in.leave();
      return value;
    } catch (RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).inField(member.name());
    }
  }
}
