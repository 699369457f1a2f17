package io.actormesh.durable.types;

import static java.util.stream.Collectors.joining;

import io.actormesh.durable.types.TypeChange.Version;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The surroundings of a changed field, which are the same in both releases, and their Java source.
 *
 * @param position the index of the changed field among the others
 */
record TypeLayout(Style style, Holder holder, List<Field> others, int position) {

  /** The ways in which applications declare a type. */
  enum Style {
    RECORD,
    IMMUTABLE_CLASS,
    BEAN,
    BEAN_WITH_CONSTRUCTOR;

    /** Returns whether the type has initial values, instead of a constructor that can check. */
    boolean isBean() {
      return this == BEAN || this == BEAN_WITH_CONSTRUCTOR;
    }
  }

  /** The place of the changed type within the sent or stored value. */
  record Holder(String type, String create, String get) {}

  record Field(String type, String name, String value, String initializer) {}

  private static final List<Holder> HOLDERS =
      List.of(
          new Holder("Item", "item", "held"),
          new Holder("Optional<Item>", "Optional.of(item)", "held.get()"),
          new Holder("List<Item>", "List.of(item)", "held.get(0)"),
          new Holder("Map<String, Item>", "Map.of(\"key\", item)", "held.get(\"key\")"));

  private static final List<Field> NEIGHBORS =
      List.of(
          new Field("double", "ratio", "-0.25", ""),
          new Field("boolean", "enabled", "false", " = true"),
          new Field("String", "remark", "null", " = \"none\""),
          new Field("List<String>", "tags", "List.<String>of()", " = List.of(\"x\")"),
          new Field("Set<Long>", "numbers", "null", ""),
          new Field("Optional<Instant>", "due", "Optional.of(Instant.EPOCH)", ""),
          new Field(
              "Optional<String>", "hint", "Optional.<String>empty()", " = Optional.of(\"x\")"),
          new Field("BigDecimal", "price", "new BigDecimal(\"-9.900\")", ""));

  private static final String SOURCE =
      """
      package %s;

      import com.fasterxml.jackson.annotation.*;
      import io.actormesh.runtime.contract.FormerName;
      import java.math.*;
      import java.time.*;
      import java.util.*;
      import org.apache.pekko.actor.typed.ActorRef;

      public final class Types implements io.actormesh.durable.types.Release.Samples {
        %s
        %s
        public record Root(%s held) {}
        public sealed interface Command {}
        public record Send(Root root, ActorRef<Root> replyTo) implements Command {}

        public Object create(int value, int counter) {
          Item item = switch (value) { %s default -> null; };
          return new Root(%s);
        }

        public List<String> describe(Object root) {
          var held = ((Root) root).held();
          Item item = %s;
          return List.of("" + %s, "" + %s);
        }
      }
      """;

  static TypeLayout random(Random random, Style style) {
    List<Field> others = new ArrayList<>(NEIGHBORS);
    Collections.shuffle(others, random);
    others.subList(random.nextInt(others.size()), others.size()).clear();
    others.add(0, new Field("String", "id", "\"first\"", ""));
    others.add(new Field("int", "counter", "counter", ""));
    return new TypeLayout(
        style,
        HOLDERS.get(random.nextInt(HOLDERS.size())),
        others,
        random.nextInt(others.size() + 1));
  }

  String source(String packageName, Version version) {
    return SOURCE.formatted(
        packageName,
        version.members(),
        declaration(version),
        holder.type(),
        IntStream.range(0, version.values().size())
            .mapToObj(i -> "case " + i + " -> " + creation(fields(version, i)))
            .collect(joining(" ")),
        holder.create(),
        holder.get(),
        version.type() == null ? "\"absent\"" : "item." + version.name(),
        join(others, field -> "item." + field.name(), " + \" \" + "));
  }

  private List<Field> fields(Version version, int value) {
    List<Field> fields = new ArrayList<>(others);
    if (version.type() != null) {
      String initializer = version.initial() == null ? "" : " = " + version.initial();
      String expression = version.values().get(value).expression();
      fields.add(position, new Field(version.type(), version.name(), expression, initializer));
    }
    return fields;
  }

  private String declaration(Version version) {
    List<Field> fields = fields(version, 0);
    String parameters = join(fields, field -> field.type() + " " + field.name(), ", ");
    String check =
        version.check().isEmpty()
            ? ""
            : "if (!(" + version.check() + ")) throw new IllegalArgumentException();";
    String assignments =
        join(fields, field -> "this." + field.name() + " = " + field.name() + ";", " ");
    // A class declares the former name only on its field.
    String constructor =
        "public Item("
            + parameters.replace("@FormerName(\"changed\")", "")
            + ") { "
            + check
            + assignments
            + " }";
    Function<Field, String> mutable =
        field -> "public " + field.type() + " " + field.name() + field.initializer() + ";";
    String members =
        switch (style) {
          case RECORD -> "public Item { " + check + " }";
          case IMMUTABLE_CLASS ->
              join(fields, field -> "public final " + field.type() + " " + field.name() + ";", " ")
                  + constructor;
          case BEAN -> join(fields, mutable, " ");
          case BEAN_WITH_CONSTRUCTOR ->
              join(fields, mutable, " ") + " public Item() {} " + constructor;
        };
    return (style == Style.RECORD
            ? "public record Item(" + parameters + ")"
            : "public static class Item")
        + " { "
        + members
        + " }";
  }

  private String creation(List<Field> fields) {
    return style == Style.BEAN
        ? "{ Item it = new Item(); "
            + join(fields, field -> "it." + field.name() + " = " + field.value() + ";", " ")
            + " yield it; }"
        : "new Item(" + join(fields, Field::value, ", ") + ");";
  }

  private static String join(List<Field> fields, Function<Field, String> text, String separator) {
    return fields.stream().map(text).collect(joining(separator));
  }
}
