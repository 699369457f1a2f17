package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.time.Instant;

/** The conversions of Jackson's trees, and of values that are declared as {@code Object}. */
final class JsonTreeForms {

  private static final ObjectMapper MAPPER =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder()
                          .maxNestingDepth(UntypedValue.MAX_DEPTH)
                          .build())
                  .build())
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .addModule(new SimpleModule().addSerializer(Instant.class, ToStringSerializer.instance))
          .build();

  static final CarriedForm UNTYPED =
      new CarriedForm(
          UntypedValue.class,
          value -> UntypedValue.of(value, 0),
          form ->
              requireNonNull(((UntypedValue) form).value(), "an untyped value must not be none"),
          json(Object.class));

  private JsonTreeForms() {}

  static TypeConversion ofTree(Class<?> type) {
    var form =
        new CarriedForm(
            UntypedValue.class,
            tree -> UntypedValue.of(MAPPER.convertValue(tree, Object.class), 0),
            value -> type.cast(MAPPER.<JsonNode>valueToTree(((UntypedValue) value).value())),
            json(type));
    return new TypeConversion(type, false, false, declared -> form);
  }

  private static JsonForm json(Class<?> type) {
    return new JacksonForms.Json(MAPPER.readerFor(type), MAPPER.writer());
  }
}
