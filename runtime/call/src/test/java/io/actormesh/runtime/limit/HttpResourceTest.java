package io.actormesh.runtime.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpResourceTest {
  @ParameterizedTest
  @CsvSource({
    "/orders/17, /orders/18/lines, true",
    "/poll?a=/b, /poll, true",
    "/a/b/c/d, /a/b/c/e, true",
    "/api/v1/events, /api/v1/orders, false",
    "//, '', false"
  })
  void pathsShareAHolderIfTheyDifferOnlyInParameters(String first, String second, boolean same) {
    assertThat(HttpResource.of("GET", first).equals(HttpResource.of("GET", second)))
        .isEqualTo(same);
  }
}
