package io.actormesh.durable.types;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A change of one field between two releases, with the results that the manual promises.
 *
 * @param row the first cell of the manual's row for this change
 * @param callable whether the releases can call each other
 * @param passesSchemaTest whether {@code StoredSchema} accepts the change
 */
record TypeChange(
    String row, Version before, Version after, boolean callable, boolean passesSchemaTest) {

  static final String ADD = "Add a field";
  static final String REMOVE = "Remove a field";
  static final String RENAME = "Rename a field without an annotation";
  private static final String TO_SET = "Change a `List` to a `Set`";

  /** The expressions whose loss changes nothing. */
  private static final Set<String> EMPTY = Set.of("null", "0", "false", "List.<String>of()");

  /** The expected text of a value that cannot be read. */
  static final String FAILS = "fails";

  private static final String COLORS = "public enum Color { RED, GREEN }";
  private static final String CARD = "public record Card(String number) implements Method {}";
  private static final String METHODS = "public sealed interface Method {} " + CARD;

  /**
   * The field in one release.
   *
   * @param type the type with any annotations, or null if the release lacks the field
   * @param initial the field's initializer, which only a class with mutable fields can have
   * @param members further declarations
   * @param check a condition that the constructor enforces
   */
  record Version(
      @Nullable String type,
      String name,
      @Nullable String initial,
      String members,
      String check,
      List<Value> values) {

    Version named(String newName) {
      return new Version(type, newName, initial, members, check, values);
    }

    Version initially(String expression) {
      return new Version(type, name, expression, members, check, values);
    }

    Version with(String declarations) {
      return new Version(type, name, initial, declarations, check, values);
    }

    Version requiring(String condition) {
      return new Version(type, name, initial, members, condition, values);
    }
  }

  /**
   * A value that one release writes.
   *
   * @param expected the text of the value that the other release reads, or {@link #FAILS}
   * @param asJackson whether Pekko's Jackson serializer gives the same value
   */
  record Value(String expression, String expected, boolean asJackson) {}

  /** Returns the expected text of a stored value, which fails where a reply would be incomplete. */
  String whenStored(Value value) {
    boolean loses =
        row.equals(RENAME)
            || (row.equals(TO_SET) && before.values().contains(value))
            || (value.expected().equals("absent") && !EMPTY.contains(value.expression()));
    return loses ? FAILS : value.expected();
  }

  private static Value reads(Object expression, Object expected) {
    return new Value(expression.toString(), expected.toString(), true);
  }

  /** Returns a value for which Jackson fails, or gives a null, a zero or another wrong result. */
  private static Value improves(Object expression, Object expected) {
    return new Value(expression.toString(), expected.toString(), false);
  }

  private static Value fails(String expression) {
    return new Value(expression, FAILS, false);
  }

  private static Version field(String type, Value... values) {
    return new Version(type, "changed", null, "", "", List.of(values));
  }

  private static Version none(Value value) {
    return new Version(null, "changed", null, "", "", List.of(value));
  }

  private static TypeChange add(Value missing, Version field) {
    return new TypeChange(ADD, none(missing), field, true, true);
  }

  private static Value ignored(Object expression) {
    return reads(expression, "absent");
  }

  private static String text(Object value) {
    return '"' + value.toString() + '"';
  }

  static List<TypeChange> additions(Random random) {
    int n = 2 + random.nextInt(1000);
    return List.of(
        add(reads("", 0), field("int", ignored(n))),
        add(reads("", "null"), field("String", ignored(text(n)), ignored("null"))),
        add(improves("", "[]"), field("List<Long>", ignored("List.of(" + n + "L)"))),
        add(
            improves("", "Optional.empty"),
            field("Optional<UUID>", ignored("Optional.of(new UUID(1, 2))"))),
        add(reads("", n), field("int", ignored(0)).initially("" + n)),
        add(reads("", true), field("boolean", ignored(false)).initially("true")),
        add(
            reads("", "piece"),
            field("String", ignored(text("box")), ignored("null")).initially(text("piece"))),
        add(
            reads("", "[new]"),
            field("List<String>", ignored("List.<String>of()"))
                .initially("new ArrayList<>(List.of(\"new\"))")),
        add(
            reads("", "1.50"),
            field("BigDecimal", ignored("new BigDecimal(\"2.250\")"))
                .initially("new BigDecimal(\"1.50\")")),
        new TypeChange(
            "Add a field whose default the constructor rejects",
            none(fails("")),
            field("int", ignored(n)).requiring("changed > 0"),
            true,
            false),
        new TypeChange(REMOVE, field("long", ignored(n)), none(reads("", 0)), true, false),
        new TypeChange(
            REMOVE,
            field("String", ignored(text(n))).initially(text("a")),
            none(reads("", "a")),
            true,
            false));
  }

  static List<TypeChange> renames(Random random) {
    int n = 1 + random.nextInt(1000);
    String row = "Rename a field with `@FormerName`, `@JsonAlias` or `@JsonProperty`";
    String list = "List.of(" + n + ", 2)";
    return List.of(
        new TypeChange(
            row,
            field("long", improves(n, n)),
            field("@FormerName(\"changed\") long", improves(n, n)).named("renamed"),
            true,
            true),
        new TypeChange(
            row,
            field("String", reads(text(n), n), reads("null", "null")).initially(text("a")),
            field("@JsonAlias(\"changed\") String", improves(text(n), n), improves("null", "null"))
                .named("renamed")
                .initially(text("a")),
            true,
            true),
        new TypeChange(
            row,
            field("List<Integer>", reads(list, List.of(n, 2)), reads("null", "null")),
            field(
                    "@JsonProperty(\"changed\") List<Integer>",
                    reads(list, List.of(n, 2)),
                    reads("null", "null"))
                .named("renamed"),
            true,
            true),
        new TypeChange(
            RENAME,
            field("long", reads(n, 0)),
            field("long", reads(n, 0)).named("renamed"),
            true,
            false));
  }

  static List<TypeChange> typeChanges(Random random) {
    int n = 1 + random.nextInt(1000);
    UUID id = new UUID(random.nextLong(), random.nextLong());
    String uuid = "UUID.fromString(" + text(id) + ")";
    String time = "2030-01-02T03:04:05.000000006Z";
    String instant = "Instant.parse(" + text(time) + ")";
    String wider = "Change to a type that holds every value";
    String narrower = "Change to a type that holds only some values";
    String other = "Change to any other type";
    String sku =
        "public record Sku(@JsonValue String value) { public String toString() { return value; } }";
    return List.of(
        new TypeChange(
            "Change between `T` and `Optional<T>`, or `int` and `Integer`",
            field("Integer", reads(n, n), reads("null", 0)),
            field("int", reads(n, n)),
            true,
            true),
        new TypeChange(
            "Change between `T` and `Optional<T>`, or `int` and `Integer`",
            field("String", reads(text(n), "Optional[" + n + "]"), reads("null", "Optional.empty")),
            field(
                "Optional<String>",
                reads("Optional.of(" + text(n) + ")", n),
                reads("Optional.<String>empty()", "null")),
            true,
            true),
        new TypeChange(
            TO_SET,
            field("List<Integer>", reads("List.of(" + n + ", " + n + ")", List.of(n))),
            field("Set<Integer>", reads("Set.of(" + n + ")", List.of(n))),
            false,
            false),
        new TypeChange(
            wider,
            field("int", reads(n, n)),
            field("long", reads(n, n), fails("1L << 40")),
            false,
            true),
        new TypeChange(
            wider,
            field("int", reads(n, n + ".0")),
            field("double", reads(n + ".0", n), fails("0.5")),
            false,
            true),
        new TypeChange(
            wider,
            field("float", reads("1.5f", 1.5)),
            field("double", reads(1.5, 1.5), fails("0.1")),
            false,
            true),
        new TypeChange(
            wider,
            field("long", reads("Long.MAX_VALUE", Long.MAX_VALUE)),
            field(
                "BigDecimal",
                reads("new BigDecimal(\"7.00\")", 7),
                fails("new BigDecimal(\"7.01\")")),
            false,
            true),
        new TypeChange(
            wider,
            field("long", reads(-n, -n)),
            field(
                "BigInteger",
                reads("BigInteger.valueOf(" + -n + ")", -n),
                fails("BigInteger.TEN.pow(30)")),
            false,
            true),
        new TypeChange(
            wider,
            field("int", reads(n, n)),
            field("String", reads(text(n), n), fails(text("007")), fails(text("x"))),
            false,
            true),
        new TypeChange(
            wider,
            field("Color", reads("Color.RED", "RED")).with(COLORS),
            field("String", reads(text("GREEN"), "GREEN"), fails(text("PINK"))),
            false,
            true),
        new TypeChange(
            wider,
            field("String", reads(text(n), n)),
            field("Sku", reads("new Sku(" + text(n) + ")", n)).with(sku),
            false,
            true),
        new TypeChange(
            narrower,
            field("String", reads(text(id), id), fails(text("x"))),
            field("UUID", improves(uuid, id)),
            false,
            false),
        new TypeChange(
            narrower,
            field(
                "String",
                reads(text(time), time),
                fails(text("soon")),
                fails(text("2030-01-02T03:04:05+01:00"))),
            field("Instant", reads(instant, time)),
            false,
            false),
        new TypeChange(
            narrower,
            field("long", reads(n, n), fails("1L << 40")),
            field("int", reads(n, n)),
            false,
            false),
        new TypeChange(
            narrower,
            field("long", reads(n, n + ".0"), fails("Long.MAX_VALUE - 2")),
            field("double", reads(n + ".0", n), fails("Double.NaN")),
            false,
            false),
        new TypeChange(
            other,
            field("Instant", fails(instant)),
            field("Duration", fails("Duration.ofSeconds(1)")),
            false,
            false),
        new TypeChange(
            other, field("boolean", fails("true")), field("int", fails("1")), false, false),
        new TypeChange(
            other,
            field("String", fails(text(n))),
            field("List<String>", fails("List.of(\"a\")")),
            false,
            false),
        new TypeChange(
            other,
            field("String", fails(text(n))),
            field("Map<String, String>", fails("Map.of(\"a\", \"b\")")),
            false,
            false),
        new TypeChange(
            other,
            field("Card", fails("new Card(\"1\")")).with("public record Card(String number) {}"),
            field("Method", fails("new Card(\"1\")")).with(METHODS),
            false,
            false));
  }

  static List<TypeChange> alternatives() {
    Value card = improves("new Card(\"1\")", "Card[number=1]");
    Version twoColors = field("Color", reads("Color.GREEN", "GREEN")).with(COLORS);
    Version threeColors =
        field("Color", reads("Color.RED", "RED"), fails("Color.BLUE"))
            .with("public enum Color { BLUE, GREEN, RED }");
    Version oneMethod = field("Method", card).with(METHODS);
    Version twoMethods =
        field("Method", card, fails("new Cash()"))
            .with(METHODS + " public record Cash() implements Method {}");
    String add = "Add an enum constant or a subtype";
    String remove = "Remove an enum constant or a subtype";
    String rename = "Rename an enum constant or a subtype with `@FormerName`";
    return List.of(
        new TypeChange(add, twoColors, threeColors, true, true),
        new TypeChange(add, oneMethod, twoMethods, true, true),
        new TypeChange(remove, threeColors, twoColors, true, false),
        new TypeChange(remove, twoMethods, oneMethod, true, false),
        new TypeChange(
            rename,
            field("Color", improves("Color.RED", "PINK"), reads("Color.GREEN", "LIME"))
                .with(COLORS),
            field("Color", fails("Color.PINK"))
                .with(
                    "public enum Color { @FormerName(\"RED\") PINK, @JsonAlias(\"GREEN\") LIME }"),
            true,
            true),
        new TypeChange(
            rename,
            field("Method", improves("new Card(\"1\")", "Visa[number=1]")).with(METHODS),
            field("Method", fails("new Visa(\"1\")"))
                .with(
                    METHODS.replace(
                        "public record Card", "@FormerName(\"Card\") public record Visa")),
            true,
            true));
  }
}
