package io.actormesh.durable.views;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.fixtures.Item;
import io.actormesh.fixtures.ListedRow;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.view.ViewClient;
import io.actormesh.runtime.view.ViewQuery;
import io.actormesh.runtime.view.ViewStatus;
import io.actormesh.test.Stages;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The queries of list pages, compared with filters in memory. */
abstract class ViewListContract extends ViewQueryContract {
  private record Query(String text, ViewQuery<ListedRow> stored, Predicate<ListedRow> test) {
    Query and(Object filter, ViewQuery<ListedRow> next, Predicate<ListedRow> added) {
      return new Query(text + " " + filter, next, test.and(added));
    }
  }

  private ViewClient<ListedRow> listed() {
    ViewClient<ListedRow> view = mesh().view(ListedRow.VIEW);
    await().atMost(30, SECONDS).until(() -> get(view.status()) == ViewStatus.READY);
    return view;
  }

  @Test
  void seededQueriesMatchAFilterInMemory() {
    SplittableRandom random = new SplittableRandom(7);
    ViewClient<ListedRow> view = listed();
    Map<String, ListedRow> rows = new TreeMap<>();
    for (int round = 0; round < 2; round++) {
      change(random, view, rows);
      for (int i = 0; i < 100; i++) {
        check(random, randomQuery(random, view), rows.values());
      }
      checkDistinct(view, rows.values());
    }
    assertThat(get(view.getAll(IntStream.range(0, 70).mapToObj(i -> "listed-" + i).toList())))
        .isEqualTo(rows);
  }

  private void change(
      SplittableRandom random, ViewClient<ListedRow> view, Map<String, ListedRow> rows) {
    List<String> keys = IntStream.range(0, 60).mapToObj(i -> "listed-" + i).toList();
    for (String key : keys) {
      long seed = random.nextLong(1000);
      rows.remove(key);
      if (seed < 60) {
        get(mesh().entities("item").erase(key));
      } else if (seed < 150) {
        Item.persist(mesh(), key, new Item.Removed());
      } else {
        Item.persist(mesh(), key, new Item.Put(ListedRow.GROUP, null, seed));
        rows.put(key, ListedRow.of(key, seed));
      }
    }
    keys.forEach(key -> assertThat(Item.current(view, key).orElse(null)).isEqualTo(rows.get(key)));
  }

  private static Query randomQuery(SplittableRandom random, ViewQuery<ListedRow> all) {
    Query q = new Query("", all, row -> true);
    List<String> authors = ListedRow.texts(random);
    List<String> tags = ListedRow.texts(random);
    String text = ListedRow.text(random);
    String prefix = text.length() > 9 ? "xx" : text;
    long n = random.nextLong(4);
    q =
        random.nextInt(3) > 0
            ? q
            : q.and(
                "authors",
                q.stored.whereIn("author", authors),
                row -> authors.contains(row.author()));
    q =
        random.nextInt(3) > 0
            ? q
            : q.and(
                "tags",
                q.stored.whereIn("tags", tags),
                row -> !Collections.disjoint(tags, row.tags()));
    q =
        random.nextInt(5) > 0
            ? q
            : q.and("tag", q.stored.whereContains("tags", text), row -> row.tags().contains(text));
    q =
        random.nextInt(4) > 0
            ? q
            : q.and("fan", q.stored.whereContains("fans", n), row -> row.fans().contains(n));
    q =
        q.text.isEmpty() || random.nextInt(4) > 0
            ? q
            : q.and("titles", q.stored.whereIn("title", tags), row -> tags.contains(row.title()));
    return switch (random.nextInt(9)) {
      case 0 ->
          q.and(
              "prefix " + prefix,
              q.stored.whereStartsWith("title", prefix),
              row -> row.title() != null && row.title().startsWith(prefix));
      case 1 ->
          q.and(
              "above " + prefix,
              q.stored.whereAbove("title", prefix),
              row -> row.title() != null && BY_CODE_POINT.compare(row.title(), prefix) > 0);
      case 2 ->
          q.and(
              "[n, n + 2)",
              q.stored.whereAtLeast("price", n).whereBelow("price", n + 2),
              row -> row.price() != null && row.price() >= n && row.price() < n + 2);
      case 3 ->
          q.and(
              "at most",
              q.stored.whereAtMost("price", n),
              row -> row.price() != null && row.price() <= n);
      case 4 ->
          q.and(
              "prices",
              q.stored.whereIn("price", List.of(n, 4L)),
              row -> Arrays.asList(n, 4L).contains(row.price()));
      case 5 ->
          q.and(
              "above",
              q.stored.whereAbove("price", n),
              row -> row.price() != null && row.price() > n);
      default -> q;
    };
  }

  private static void check(SplittableRandom random, Query query, Collection<ListedRow> rows) {
    boolean descending = random.nextBoolean();
    Comparator<ListedRow> order =
        Comparator.comparing(
                ListedRow::price, Comparator.nullsLast(Comparator.<Long>naturalOrder()))
            .thenComparing(ListedRow::key);
    List<String> expected =
        rows.stream()
            .filter(query.test)
            .sorted(descending ? order.reversed() : order)
            .map(ListedRow::key)
            .toList();
    ViewQuery<ListedRow> sorted =
        descending ? query.stored.orderByDescending("price") : query.stored.orderBy("price");
    int offset = random.nextInt(2) * random.nextInt(6);
    assertThat(
            offset < expected.size()
                ? allPages(sorted.offset(offset), 7)
                : get(sorted.offset(offset).page(7)).rows())
        .as(query.text)
        .map(ListedRow::key)
        .isEqualTo(expected.stream().skip(offset).toList());
    assertThat(get(query.stored.page(100)).rows())
        .as(query.text)
        .map(ListedRow::key)
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(get(sorted.count())).as(query.text).isEqualTo(expected.size());
    assertThat(get(query.stored.distinct("price", Long.class, 3)))
        .as(query.text)
        .isEqualTo(
            rows.stream()
                .filter(query.test)
                .flatMap(row -> Stream.ofNullable(row.price()))
                .distinct()
                .sorted()
                .limit(3)
                .toList());
  }

  private static void checkDistinct(ViewQuery<ListedRow> view, Collection<ListedRow> rows) {
    List<String> tags =
        rows.stream().flatMap(row -> row.tags().stream()).distinct().sorted(BY_CODE_POINT).toList();
    assertThat(get(view.distinct("tags", String.class, 50))).isEqualTo(tags);
    assertThat(
            get(
                view.whereStartsWith("tags", "a")
                    .orderByDescending("tags")
                    .distinct("tags", String.class, 50)))
        .isEqualTo(
            tags.stream()
                .filter(tag -> tag.startsWith("a"))
                .sorted(BY_CODE_POINT.reversed())
                .toList());
    assertThat(get(view.where("author", "a").distinct("tags", String.class, 50)))
        .isEqualTo(
            tags.stream()
                .filter(
                    tag ->
                        rows.stream()
                            .anyMatch(row -> row.author().equals("a") && row.tags().contains(tag)))
                .toList());
  }

  @Test
  void oversizedQueriesAreBadRequests() {
    ViewClient<ListedRow> view = listed();
    List<String> many = IntStream.range(0, 1001).mapToObj(i -> "v" + i).toList();
    assertThat(get(view.whereIn("author", many.subList(0, 1000)).page(5)).rows()).isEmpty();
    assertThat(
            List.<CompletionStage<?>>of(
                view.whereIn("author", many).count(),
                view.whereIn("author", many.subList(0, 40))
                    .whereIn("tags", many.subList(0, 40))
                    .page(1),
                view.getAll(many),
                view.offset(100_001).page(1),
                view.offset(-1).page(1),
                view.whereStartsWith("title", "x".repeat(257)).page(1),
                view.whereAbove("title", "\0").page(1),
                view.distinct("tags", String.class, 501)))
        .map(Stages::failure)
        .allMatch(
            failure ->
                failure.code() == FailureCode.BAD_REQUEST
                    && failure.detail().message().contains("(expected: "));
  }

  @Test
  void misusedFiltersNameTheAlternative() {
    ViewClient<ListedRow> view = listed();
    assertThat(Stages.cause(view.where("tags", "a").page(1))).hasMessageContaining("whereContains");
    assertThat(Stages.cause(view.whereContains("title", "a").page(1)))
        .hasMessageContaining("whereStartsWith");
    assertThat(Stages.cause(view.whereContains("tags", "a").orderBy("title").page(1)))
        .hasMessageContaining(".index(\"tags\", \"title\")");
  }
}
