package io.actormesh.runtime.contract;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A recursive descent parser for the schema text written by {@link SchemaText}. Each line describes
 * one operation, and types may be nested at most 500 levels deep.
 */
final class SchemaParser {
  private static final int MAX_DEPTH = 500;
  private static final String TAKES = " takes ";

  private final String line;
  private final Map<String, SchemaNode> numbered = new HashMap<>();
  private int position;
  private int depth;

  /** An operation parsed from schema text. */
  record ParsedOperation(
      String kind, SchemaNode message, @Nullable SchemaNode reply, @Nullable SchemaNode argument) {}

  private SchemaParser(String line) {
    this.line = line;
  }

  /**
   * Parses the schema of a contract and returns its operations by name.
   *
   * @throws IllegalArgumentException if the text is not a valid schema
   */
  static Map<String, ParsedOperation> parse(String schema) {
    Map<String, ParsedOperation> operations = new LinkedHashMap<>();
    schema
        .lines()
        .forEach(
            line -> {
              SchemaParser parser = new SchemaParser(line);
              String name = parser.readUntil(' ');
              operations.put(name, parser.parseOperation());
            });
    return operations;
  }

  private ParsedOperation parseOperation() {
    String kind = readUntil(' ');
    SchemaNode message = parseType();
    @Nullable SchemaNode reply = null;
    @Nullable SchemaNode argument = null;
    if (position < line.length() && !line.startsWith(TAKES, position)) {
      expect(' ');
      reply = parseType();
    }
    if (line.startsWith(TAKES, position)) {
      position += TAKES.length();
      argument = parseType();
    }
    if (position != line.length()) {
      throw malformed();
    }
    return new ParsedOperation(kind, message, reply, argument);
  }

  private SchemaNode parseType() {
    if (++depth > MAX_DEPTH) {
      throw malformed();
    }
    SchemaNode node = peek() == '#' ? parseNumberedType() : parseNamedType();
    depth--;
    return node;
  }

  private SchemaNode parseNumberedType() {
    int start = position++;
    while (Character.isDigit(peek())) {
      position++;
    }
    String number = line.substring(start, position);
    if (peek() == '{') {
      return parseParts(number, SchemaNode.RECORD, ':', '}');
    }
    if (peek() == '<') {
      return parseParts(number, SchemaNode.UNION, '=', '>');
    }
    @Nullable SchemaNode referenced = numbered.get(number);
    if (referenced == null) {
      throw malformed();
    }
    return referenced;
  }

  private SchemaNode parseParts(String number, String kind, char separator, char end) {
    SchemaNode node = new SchemaNode(kind);
    numbered.put(number, node);
    position++;
    while (peek() != end) {
      String name = readUntil(separator);
      node.put(name, parseType());
      expect(',');
    }
    position++;
    return node;
  }

  private SchemaNode parseNamedType() {
    int start = position;
    while (Character.isLetter(peek()) || peek() == '-') {
      position++;
    }
    SchemaNode node = new SchemaNode(line.substring(start, position));
    if (start == position) {
      throw malformed();
    }
    if (peek() == '(') {
      position++;
      node.constants().addAll(List.of(readUntil(')').split("\\|", -1)));
    } else if (peek() == '[') {
      parseTypeArguments(node);
    }
    return node;
  }

  private void parseTypeArguments(SchemaNode node) {
    do {
      position++;
      node.put("[" + node.parts().size() + "]", parseType());
    } while (peek() == ',');
    expect(']');
  }

  private char peek() {
    return position < line.length() ? line.charAt(position) : '\0';
  }

  private String readUntil(char end) {
    int start = position;
    int stop = indexOfDelimiter(end);
    position = stop + 1;
    return line.substring(start, stop);
  }

  private int indexOfDelimiter(char end) {
    int stop = line.indexOf(end, position);
    if (stop < 0) {
      throw malformed();
    }
    return stop;
  }

  private void expect(char expected) {
    if (peek() != expected) {
      throw malformed();
    }
    position++;
  }

  private IllegalArgumentException malformed() {
    return new IllegalArgumentException("Malformed schema at character " + position);
  }
}
