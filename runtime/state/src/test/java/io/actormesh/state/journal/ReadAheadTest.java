package io.actormesh.state.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.state.journal.ReadAhead.Page;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReadAheadTest {

  private static final Page<String> PAGE = new Page<>(3, 4, List.of("third", "fourth"));

  private final ReadAhead<String> readAhead = new ReadAhead<>();

  @Test
  void rowsAreReturnedOnlyOnce() {
    readAhead.put("cart", PAGE);

    assertThat(readAhead.take("cart", 3, 4)).contains(PAGE.rows());
    assertThat(readAhead.take("cart", 3, 4)).isEmpty();
  }

  @Test
  void rowsAreNotReturnedForDifferentRange() {
    for (long[] range : new long[][] {{2, 4}, {4, 4}, {3, 3}, {3, 5}}) {
      readAhead.put("cart", PAGE);

      assertThat(readAhead.take("cart", range[0], range[1])).isEmpty();
    }
  }

  @Test
  void emptyPageReplacesEarlierPage() {
    readAhead.put("cart", PAGE);
    readAhead.put("cart", new Page<>(3, 4, List.of()));

    assertThat(readAhead.take("cart", 3, 4)).isEmpty();
  }

  @Test
  void unclaimedPagesAreEvicted() {
    for (int cart = 0; cart < 100; cart++) {
      readAhead.put("cart" + cart, PAGE);
    }

    assertThat(readAhead.take("cart0", 3, 4)).isEmpty();
    assertThat(readAhead.take("cart99", 3, 4)).isPresent();
  }
}
