package io.actormesh.runtime.codec.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.actormesh.runtime.contract.AcceptedChange;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.StoredType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SchemaLinesTest {
  enum Channel {
    WEB,
    APP,
    FAX
  }

  record Line(String sku, long count, List<String> notes) {}

  sealed interface Event {}

  record Ordered(Map<String, List<Line>> lines, Channel channel, List<String> tags)
      implements Event {}

  record Paid(long amount) implements Event {}

  record Imported(String file) implements Event {}

  enum CarelessChannel {
    ONLINE,
    APP
  }

  record CarelessLine(String article, int count) {}

  @FormerName("Event")
  sealed interface Careless {}

  @FormerName("Ordered")
  record Placed(Map<String, List<CarelessLine>> lines, CarelessChannel channel, Set<String> tags)
      implements Careless {}

  record Settled(long amount) implements Careless {}

  enum CarefulChannel {
    @FormerName("WEB")
    ONLINE,
    APP
  }

  @JsonIgnoreProperties("notes")
  @AcceptedChange("shop/event/ordered.lines{value}[].count")
  record CarefulLine(@FormerName("sku") String article, int count) {}

  @FormerName("shop/event")
  @AcceptedChange({
    "shop/event/imported",
    "shop/event/ordered.channel/FAX",
    "shop/event/ordered.tags"
  })
  sealed interface Careful {}

  @FormerName("Ordered")
  record Made(Map<String, List<CarefulLine>> lines, CarefulChannel channel, Set<String> tags)
      implements Careful {}

  @FormerName("paid")
  record Booked(long amount) implements Careful {}

  record Leaf(String name, String color) {}

  record Flat(String name, Optional<Leaf> child) {}

  @FormerName("Flat")
  record Tree(String name, Optional<Tree> child) {}

  record Wide(Mid a, Mid b, Mid c, Mid d, Mid e, Mid f, Mid g, Mid h, Mid i, Mid j) {}

  record Mid(Low a, Low b, Low c, Low d, Low e, Low f, Low g, Low h, Low i, Low j) {}

  record Low(End a, End b, End c, End d, End e, End f, End g, End h, End i, End j) {}

  record End(Tip a, Tip b, Tip c, Tip d, Tip e, Tip f, Tip g, Tip h, Tip i, Tip j) {}

  record Tip(Line a, Line b, Line c, Line d, Line e, Line f, Line g, Line h, Line i, Line j) {}

  private static List<String> linesOf(Class<?> type) {
    return SchemaLines.current(StoredType.of("shop", List.of(type))).all();
  }

  private static List<String> problems(Class<?> earlier, Class<?> later) {
    return SchemaLines.readable(StoredType.of("shop", List.of(later)))
        .findProblems(linesOf(earlier))
        .stream()
        .map(SchemaProblem::description)
        .distinct()
        .toList();
  }

  @Test
  void eachChangeIsReportedOnceWithItsAnnotation() {
    assertThat(problems(Event.class, Careless.class))
        .satisfiesExactlyInAnyOrder(
            text -> assertThat(text).contains("[].sku", "@FormerName(\"sku\")"),
            text -> assertThat(text).contains("CarelessLine with @JsonIgnoreProperties(\"notes\")"),
            text -> assertThat(text).contains("[].count has changed from long to int"),
            text -> assertThat(text).contains("tags has changed from list to Set"),
            text -> assertThat(text).contains("enum constant", "@FormerName(\"WEB\")"),
            text ->
                assertThat(text).contains("@AcceptedChange(\"shop/event/ordered.channel/FAX\")"),
            text -> assertThat(text).contains("subtype", "@FormerName(\"paid\")"),
            text -> assertThat(text).contains("@AcceptedChange(\"shop/event/imported\")"));
    assertThat(problems(Event.class, Line.class))
        .singleElement()
        .asString()
        .contains("@FormerName(\"shop/event\")");
  }

  @Test
  void followingTheAdviceResolvesEveryProblem() {
    assertThat(problems(Event.class, Careful.class)).isEmpty();
  }

  @Test
  void typeThatHasBecomeRecursiveIsComparedWithItself() {
    assertThat(problems(Flat.class, Tree.class)).singleElement().asString().contains(".color");
  }

  @Test
  void schemaOfATypeWithVeryManyPathsIsBounded() {
    assertThat(linesOf(Wide.class)).hasSizeLessThan(11_000);
    assertThat(problems(Wide.class, Wide.class)).isEmpty();
  }

  enum Outlet {
    @JsonAlias("WEB")
    SHOP,
    WEB,
    APP,
    FAX
  }

  record Sale(int qty, Channel channel) {}

  @FormerName("Sale")
  record Resale(@JsonAlias("qty") int count, int qty, Outlet channel) {}

  @Test
  void reusedJacksonAliasIsAProblemOnlyForValuesFromBeforeTheRename() {
    assertThat(problems(Sale.class, Resale.class))
        .satisfiesExactly(
            text -> assertThat(text).contains("count has the alias 'qty'"),
            text -> assertThat(text).contains("SHOP has the alias 'WEB'"));
    assertThat(problems(Resale.class, Resale.class)).isEmpty();
  }

  @Test
  void adviceIncludesKeepingWhatARolledBackReleaseHasAdded() {
    assertThat(problems(Event.class, Careless.class))
        .filteredOn(text -> text.contains("@FormerName"))
        .isNotEmpty()
        .allMatch(text -> text.contains("rolled back has added it, declare"));
  }
}
