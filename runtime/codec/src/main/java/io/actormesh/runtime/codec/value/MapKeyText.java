package io.actormesh.runtime.codec.value;

import io.actormesh.runtime.codec.FieldProblem;
import io.actormesh.runtime.contract.Aliases;
import io.actormesh.runtime.contract.Shape;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts map keys, parameters and enum constants to and from text. */
public interface MapKeyText {

  /**
   * Parses a value.
   *
   * @throws FieldProblem if the text is invalid; the message describes the expected value and, for
   *     an enum, includes the invalid name
   */
  Object read(String text);

  /** Returns the text form of a value. */
  default String text(Object value) {
    return write(value);
  }

  static MapKeyText of(Shape key) {
    return key instanceof Shape.Constants constants
        ? new Constants(constants)
        : new Scalar((Shape.Scalar) key);
  }

  /** Returns a parser that also accepts the aliases of enum constants in a binary format. */
  static MapKeyText of(Shape key, JacksonFormat format) {
    MapKeyText text = of(key);
    if (format != JacksonFormat.JSON && text instanceof Constants constants) {
      constants.addFormerNames();
    }
    return text;
  }

  static String write(Object key) {
    if (key instanceof Enum<?> constant) {
      return constant.name();
    }
    return key instanceof Locale locale ? StandardText.of(locale) : key.toString();
  }

  /** A parser that looks up enum constants by name. */
  final class Constants implements MapKeyText {
    private final Shape.Constants shape;
    private final Map<String, Object> byName = new HashMap<>();

    Constants(Shape.Constants shape) {
      this.shape = shape;
      shape.constants().forEach(constant -> byName.put(constant.name(), constant));
    }

    private void addFormerNames() {
      for (Enum<?> constant : shape.constants()) {
        Aliases.ofConstant(constant).forEach(name -> byName.putIfAbsent(name, constant));
      }
    }

    @Override
    public Object read(String text) {
      @Nullable Object constant = byName.get(text);
      if (constant == null) {
        throw FieldProblem.unreadable(
            "expected " + Expected.constant(shape) + ", found " + FieldProblem.quote(text));
      }
      return constant;
    }
  }

  /** A parser for the text form of a scalar. */
  final class Scalar implements MapKeyText {
    private final Shape.Scalar shape;
    private final Function<String, Object> parser;

    Scalar(Shape.Scalar shape) {
      this.shape = shape;
      this.parser =
          ScalarText.parserFor(shape.rawType())
              .orElseThrow(() -> new IllegalArgumentException("key: " + shape.name()));
    }

    @Override
    public Object read(String text) {
      return ScalarText.parse(parser, text, shape);
    }
  }
}
