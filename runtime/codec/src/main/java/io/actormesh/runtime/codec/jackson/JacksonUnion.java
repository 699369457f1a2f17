package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.codec.value.Expected;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.FormerNames;
import io.actormesh.runtime.contract.UnionShape;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a sealed interface as an object with a single field that is named after the record, such
 * as {@code {"card": {…}}}.
 */
public final class JacksonUnion extends JacksonValue {
  private final UnionShape shape;
  private final Map<String, JacksonValue> byName = new HashMap<>();
  private final Map<Class<?>, Named> byClass = new HashMap<>();

  private record Named(String name, JacksonValue value) {}

  public JacksonUnion(UnionShape shape) {
    this.shape = shape;
  }

  /**
   * Sets the codecs of the records that implement the interface. Must be called once before first
   * use. This is separate from the constructor because the types can be recursive: a record can
   * have a field of the interface type.
   */
  public void init(List<JacksonValue> members, JacksonFormat format) {
    for (int i = 0; i < members.size(); i++) {
      UnionShape.Member member = shape.members().get(i);
      byName.put(member.name(), members.get(i));
      if (format != JacksonFormat.JSON) {
        for (String former : FormerNames.ofType(member.shape().rawType())) {
          byName.putIfAbsent(former, members.get(i));
        }
      }
      for (Class<?> type : member.shape().valueClasses()) {
        byClass.put(type, new Named(member.name(), members.get(i)));
      }
    }
  }

  @Override
  public void write(JsonGenerator out, Object value) throws IOException {
    @Nullable Named member = byClass.get(value.getClass());
    if (member == null) {
      write(out, FieldProblem.requireKnownSubtype(value, byClass.keySet(), shape.rawType()));
      return;
    }
    out.writeStartObject();
    out.writeFieldName(member.name());
    member.value().write(out, value);
    out.writeEndObject();
  }

  @Override
  public Object read(JsonParser in) throws IOException {
    if (in.currentToken() != JsonToken.START_OBJECT) {
      throw unexpected(in, expected());
    }
    String name = in.nextFieldName();
    @Nullable JacksonValue member = name == null ? null : byName.get(name);
    if (member == null) {
      String actual = name == null ? "none" : FieldProblem.quote(name);
      throw FieldProblem.unreadable("expected " + expected() + ", found " + actual);
    }
    in.nextToken();
    Object value = readMember(in, member, name);
    if (in.nextToken() != JsonToken.END_OBJECT) {
      throw FieldProblem.unreadable("expected " + expected() + ", found more than one field");
    }
    return value;
  }

  private static Object readMember(JsonParser in, JacksonValue member, String name) {
    try {
      return member.read(in);
    } catch (IOException | RuntimeException thrown) {
      throw FieldProblem.whileReading(thrown).inField(name);
    }
  }

  private String expected() {
    return "an object with exactly one of the fields "
        + Expected.names(shape.members().stream().map(UnionShape.Member::name).toList());
  }
}
