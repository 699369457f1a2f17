package io.actormesh.state;

import io.actormesh.runtime.view.View;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A row with two indexed lists. Its values derive from the number in an event. */
record ListedRow(
    String key,
    String author,
    @Nullable Long price,
    @Nullable String title,
    List<String> tags,
    Set<Long> fans) {
  static final String GROUP = "listed";
  static final List<String> TEXTS =
      List.of("", "a", "a%", "ab", "a_", "B", "'; --", "ä", "～", "😀", "😀a", "x".repeat(1600));

  static final View<ListedRow> VIEW =
      View.of("listed", 1, Item.CONTRACT, ListedRow.class)
          .fold(
              Item.Put.class,
              (row, event) ->
                  Optional.of(event.value())
                      .filter(put -> GROUP.equals(put.group()))
                      .map(Item.Put::order)
                      .map(seed -> of(event.key(), seed)))
          .fold(Item.Removed.class, (row, event) -> Optional.empty())
          .index("price")
          .index("title")
          .index("author", "price")
          .index("tags", "price")
          .index("fans", "price")
          .index("author", "tags", "price");

  static ListedRow of(String key, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    return new ListedRow(
        key,
        text(random),
        random.nextInt(5) == 0 ? null : Long.valueOf(random.nextLong(5)),
        random.nextInt(5) == 0 ? null : text(random),
        texts(random),
        Set.copyOf(random.longs(random.nextInt(4), 0, 4).boxed().toList()));
  }

  static String text(SplittableRandom random) {
    return TEXTS.get(random.nextInt(TEXTS.size()));
  }

  static List<String> texts(SplittableRandom random) {
    return Stream.generate(() -> text(random)).limit(random.nextInt(8)).toList();
  }
}
