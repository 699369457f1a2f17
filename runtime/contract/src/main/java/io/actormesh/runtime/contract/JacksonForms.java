package io.actormesh.runtime.contract;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.type.TypeModifier;
import com.fasterxml.jackson.databind.type.TypeParser;
import com.fasterxml.jackson.databind.util.LookupCache;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conversion of types through Jackson's data binding. */
final class JacksonForms {

  /** The modules that Pekko's Jackson serializers register too, except for the one for Scala. */
  private static final Set<String> STANDARD_MODULES =
      Set.of("JavaTimeModule", "Jdk8Module", "ParameterNamesModule");

  private static final int MAX_DEPTH = 100;

  private final ObjectMapper mapper;

  JacksonForms(Module[] modules) {
    JsonFactory factory =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();
    mapper =
        JsonMapper.builder(factory)
            .typeFactory(new NoClassLookup(null))
            .addModules(
                ObjectMapper.findModules().stream()
                    .filter(each -> STANDARD_MODULES.contains(each.getClass().getSimpleName()))
                    .toList())
            .addModules(modules)
            .disable(
                SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS,
                SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
            .disable(
                DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE,
                DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .visibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.ANY)
            .build();
  }

  CarriedForm of(ResolvedType declared) {
    JavaType type = javaType(declared);
    // Like the JSON of other classes, the JSON for clients omits private fields.
    ObjectMapper external =
        mapper
            .copy()
            .setVisibility(PropertyAccessor.FIELD, JsonAutoDetect.Visibility.PUBLIC_ONLY)
            .setTypeFactory(mapper.getTypeFactory());
    Json carried =
        new Json(
            mapper.readerFor(type).without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES),
            mapper.writerFor(type));
    return new CarriedForm(
        String.class,
        carried::encode,
        carried::decode,
        new Json(
            external.readerFor(type).with(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES),
            external.writerFor(type)));
  }

  private JavaType javaType(ResolvedType type) {
    return type.arguments().isEmpty()
        ? mapper.constructType(type.raw())
        : mapper
            .getTypeFactory()
            .constructParametricType(
                type.raw(), type.arguments().stream().map(this::javaType).toArray(JavaType[]::new));
  }

  /** The JSON of one type. */
  record Json(ObjectReader reader, ObjectWriter writer) implements JsonForm {
    @Override
    public String write(Object value) throws JsonProcessingException {
      return writer.writeValueAsString(value);
    }

    @Override
    public Object read(String json) throws IOException {
      try (JsonParser in = new ExactDecimalParser(reader.createParser(json))) {
        return reader.readValue(in);
      }
    }

    /** Reads the result back, because Jackson can write values that it cannot read. */
    Object encode(Object value) {
      try {
        String json = write(value);
        var unused = read(json);
        return json;
      } catch (IOException e) {
        throw invalid(e);
      }
    }

    private static IllegalArgumentException invalid(IOException e) {
      return new IllegalArgumentException(
          e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage(),
          e);
    }

    Object decode(Object json) {
      try {
        return read((String) json);
      } catch (IOException e) {
        throw invalid(e);
      }
    }
  }

  /** Jackson resolves every class name in its input through this factory. */
  private static final class NoClassLookup extends TypeFactory {
    private static final long serialVersionUID = 1L;

    NoClassLookup(TypeModifier @Nullable [] modifiers) {
      super((LookupCache<Object, JavaType>) null, new TypeParser(null), modifiers, null);
    }

    @Override
    public TypeFactory withModifier(TypeModifier modifier) {
      return new NoClassLookup(
          Stream.concat(Stream.of(modifier), Stream.ofNullable(_modifiers).flatMap(Stream::of))
              .toArray(TypeModifier[]::new));
    }

    @Override
    public Class<?> findClass(String name) {
      throw new IllegalArgumentException("JSON must not name a class; use JsonTypeInfo.Id.NAME");
    }
  }
}
