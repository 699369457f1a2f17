package io.actormesh.runtime.codec.jackson;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.contract.StoredType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which object receives an unknown field when an earlier release rewrites a state. */
// The releases use the same type names.
@SuppressWarnings({"NullAway", "SameNameButDifferent"})
class UnknownFieldsTest {

  interface Old {
    sealed interface Cart {}

    record Open(List<Line> lines, List<Line> saved, Map<String, Count> views) implements Cart {}

    record Closed(Line best, Line worst) implements Cart {}

    record Line(int quantity, String sku) {}

    record Count(int value) {}

    record Book(List<Payment> payments, List<Task> open, List<Task> done, Task next) {}

    record Payment(String currency, int cents) {}

    record Task(int id, boolean ready) {}
  }

  interface New {
    sealed interface Cart {}

    record Open(List<Line> lines, List<Line> saved, Map<String, Count> views) implements Cart {}

    record Closed(Line best, Line worst, Receipt receipt) implements Cart {}

    record Line(int quantity, String sku, String note) {}

    record Count(int value, String lastViewer) {}

    record Book(List<Payment> payments, List<Task> open, List<Task> done, Task next) {}

    record Payment(String currency, int cents, String payer) {}

    record Task(int id, boolean ready, String owner) {}

    record Receipt(
        UUID id,
        Instant at,
        BigDecimal sum,
        BigInteger number,
        float rate,
        String text,
        Cart copy) {}
  }

  private static final StoredCodec OLD = codec(Old.Cart.class);
  private static final StoredCodec NEW = codec(New.Cart.class);
  private static final New.Line APPLE = new New.Line(1, "apple", "red");
  private static final New.Line PEAR = new New.Line(1, "pear", "ripe");

  private static StoredCodec codec(Class<?> type) {
    return new StoredCodec(StoredType.of("cart", List.of(type)).get(0).shape());
  }

  private static UnknownFields.Result rewrite(New.Cart stored, Old.Cart written) {
    return OLD.keepUnknownFields(OLD, NEW.encode(stored), OLD.encode(written));
  }

  private static Object afterRewrite(New.Cart stored, Old.Cart written) {
    UnknownFields.Result result = rewrite(stored, written);
    assertThat(result.dropped()).isEmpty();
    return NEW.decode(result.bytes());
  }

  private static New.Open stored(New.Line... lines) {
    return new New.Open(List.of(lines), List.of(), Map.of());
  }

  private static Old.Open written(Old.Line... lines) {
    return new Old.Open(List.of(lines), List.of(), Map.of());
  }

  @Test
  void elementsKeepTheirFieldsWhenTheyAreReorderedAndModified() {
    Old.Open reordered =
        written(new Old.Line(1, "fig"), new Old.Line(3, "pear"), new Old.Line(1, "apple"));

    assertThat(afterRewrite(stored(APPLE, PEAR), reordered))
        .isEqualTo(stored(new New.Line(1, "fig", null), new New.Line(3, "pear", "ripe"), APPLE));
  }

  @Test
  void removedElementTakesItsFieldsWithIt() {
    assertThat(afterRewrite(stored(APPLE, PEAR), written(new Old.Line(1, "pear"))))
        .isEqualTo(stored(PEAR));
  }

  @Test
  void replacingElementDoesNotInheritFieldsAndTheLossIsReported() {
    UnknownFields.Result result = rewrite(stored(APPLE), written(new Old.Line(1, "fig")));

    assertThat(NEW.decode(result.bytes())).isEqualTo(stored(new New.Line(1, "fig", null)));
    assertThat(result.dropped()).containsExactly("Line.note");
  }

  @Test
  void movedObjectsKeepTheirFields() {
    Old.Line apple = new Old.Line(1, "apple");
    Old.Line pear = new Old.Line(1, "pear");

    assertThat(
            afterRewrite(
                stored(APPLE, PEAR), new Old.Open(List.of(pear), List.of(apple), Map.of())))
        .isEqualTo(new New.Open(List.of(PEAR), List.of(APPLE), Map.of()));
    assertThat(afterRewrite(stored(APPLE, PEAR), new Old.Closed(pear, apple)))
        .isEqualTo(new New.Closed(PEAR, APPLE, null));
    assertThat(afterRewrite(new New.Closed(APPLE, PEAR, null), new Old.Closed(pear, apple)))
        .isEqualTo(new New.Closed(PEAR, APPLE, null));
  }

  private static UnknownFields.Result rewrite(New.Book stored, Old.Book written) {
    StoredCodec old = codec(Old.Book.class);
    return old.keepUnknownFields(old, codec(New.Book.class).encode(stored), old.encode(written));
  }

  private static New.Book book(UnknownFields.Result result) {
    return (New.Book) codec(New.Book.class).decode(result.bytes());
  }

  /** Returns the payers after Ann's and Bob's payments are replaced, and then the lost fields. */
  private static String payers(int anns, int bobs, int... written) {
    List<New.Payment> stored =
        List.of(new New.Payment("EUR", anns, "ann"), new New.Payment("EUR", bobs, "bob"));
    List<Old.Payment> payments =
        IntStream.of(written).mapToObj(cents -> new Old.Payment("EUR", cents)).toList();
    UnknownFields.Result result =
        rewrite(
            new New.Book(stored, List.of(), List.of(), null),
            new Old.Book(payments, List.of(), List.of(), null));
    return book(result).payments().stream().map(New.Payment::payer).toList()
        + " "
        + result.dropped();
  }

  @Test
  void elementWithoutAUniqueFieldNeverGetsTheFieldsOfAnother() {
    assertThat(payers(1, 2, 1, 77)).isEqualTo("[ann, bob] []");
    assertThat(payers(1, 2, 2, 77)).isEqualTo("[bob, null] [Payment.payer]");
    assertThat(payers(1, 2, 3)).isEqualTo("[null] [Payment.payer]");
    assertThat(payers(1, 1, 1)).isEqualTo("[null] [Payment.payer]");
    assertThat(payers(1, 1, 1, 1)).isEqualTo("[ann, bob] []");
  }

  @Test
  void idIdentifiesAnObjectWhereverItIs() {
    New.Task ann = new New.Task(1, false, "ann");
    UnknownFields.Result result =
        rewrite(
            new New.Book(List.of(), List.of(ann), List.of(), new New.Task(2, true, "bob")),
            new Old.Book(
                List.of(), List.of(), List.of(new Old.Task(1, true)), new Old.Task(3, true)));

    assertThat(book(result).done()).containsExactly(new New.Task(1, true, "ann"));
    assertThat(book(result).next()).isEqualTo(new New.Task(3, true, null));
    assertThat(result.dropped()).isEmpty();
  }

  @Test
  void mapValuesAreIdentifiedByTheirKeys() {
    Map<String, New.Count> before =
        Map.of("a", new New.Count(1, "ann"), "b", new New.Count(2, "bob"));
    Map<String, Old.Count> incremented = Map.of("a", new Old.Count(2), "b", new Old.Count(3));

    Object read =
        afterRewrite(
            new New.Open(List.of(), List.of(), before),
            new Old.Open(List.of(), List.of(), incremented));

    assertThat(((New.Open) read).views())
        .isEqualTo(Map.of("a", new New.Count(2, "ann"), "b", new New.Count(3, "bob")));
  }

  @Test
  void valuesOfEveryEncodingAreKeptExactly() {
    New.Receipt receipt =
        new New.Receipt(
            new UUID(1, 2),
            Instant.ofEpochSecond(-3, 4),
            new BigDecimal("-12345678901234567890123.4500"),
            BigInteger.TEN.pow(30).negate(),
            0.1f,
            "half of \ud83d",
            stored(APPLE));

    assertThat(afterRewrite(new New.Closed(null, null, receipt), new Old.Closed(null, null)))
        .isEqualTo(new New.Closed(null, null, receipt));
  }

  @Test
  void largeCollectionKeepsAllFields() {
    int size = 20_000;
    New.Line[] before =
        IntStream.range(0, size)
            .mapToObj(i -> new New.Line(1, "s" + i, "n" + i))
            .toArray(New.Line[]::new);
    Old.Line[] after =
        IntStream.range(0, size)
            .mapToObj(i -> new Old.Line(2, "s" + (size - 1 - i)))
            .toArray(Old.Line[]::new);

    assertThat(((New.Open) afterRewrite(stored(before), written(after))).lines())
        .hasSize(size)
        .allMatch(line -> line.note().substring(1).equals(line.sku().substring(1)));
  }
}
