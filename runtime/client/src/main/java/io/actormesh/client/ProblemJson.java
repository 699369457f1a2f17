package io.actormesh.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A JSON value of a problem document. A missing or malformed part reads as an empty one. */
record ProblemJson(String json) {

  private static final JsonFactory FACTORY = new JsonFactory();

  static ProblemJson of(byte[] json) {
    return new ProblemJson(new String(json, UTF_8));
  }

  ProblemJson get(String name) {
    return children().getOrDefault(name, new ProblemJson(""));
  }

  String text(String name) {
    try (JsonParser in = FACTORY.createParser(get(name).json)) {
      in.nextToken();
      return in.getValueAsString("");
    } catch (IOException malformed) {
      return "";
    }
  }

  long number(String name) {
    String text = text(name);
    return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
  }

  <E extends Enum<E>> E constant(String name, E otherwise) {
    String text = text(name);
    return Stream.of(otherwise.getDeclaringClass().getEnumConstants())
        .filter(each -> each.name().equalsIgnoreCase(text))
        .findAny()
        .orElse(otherwise);
  }

  List<ProblemJson> elements() {
    return List.copyOf(children().values());
  }

  /** Returns the JSON of each member of an object. */
  Map<String, byte[]> members() {
    Map<String, byte[]> members = new HashMap<>();
    children().forEach((name, value) -> members.put(name, value.json.getBytes(UTF_8)));
    return members;
  }

  /** Returns the members of an object by name, or the elements of an array by index. */
  private Map<String, ProblemJson> children() {
    Map<String, ProblemJson> children = new LinkedHashMap<>();
    try (JsonParser in = FACTORY.createParser(json.toCharArray())) {
      in.nextToken();
      while (!in.getParsingContext().inRoot() && !in.nextValue().isStructEnd()) {
        String name = Objects.toString(in.currentName(), Integer.toString(children.size()));
        int start = (int) in.currentTokenLocation().getCharOffset();
        in.skipChildren().finishToken();
        children.put(
            name,
            new ProblemJson(json.substring(start, (int) in.currentLocation().getCharOffset())));
      }
      return children;
    } catch (IOException malformed) {
      return Map.of();
    }
  }
}
