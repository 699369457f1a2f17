package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.RequestMatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteIndexTest {

  private record Entry(String host, RequestMatch match) {}

  private static Entry entry(String host, RequestMatch.Kind kind, String path) {
    return new Entry(host, new RequestMatch(kind, path, "", Map.of(), Map.of()));
  }

  private static RouteIndex<Entry> index(List<Entry> entries) {
    return new RouteIndex<>(entries, Entry::host, Entry::match);
  }

  @ParameterizedTest
  @CsvSource({
    "shop.test, SHOP.test, true",
    "shop.test, shop.test., true",
    "shop.test, a.shop.test, false",
    "shop.test, '', false",
    "*.shop.test, a.b.shop.test, true",
    "*.shop.test, shop.test, false",
    "*.shop.test, .shop.test, false",
    "*.shop.test, workshop.test, false"
  })
  void hostMatchesWholeLabelsInAnyCase(String pattern, String host, boolean matches) {
    var index = index(List.of(entry(pattern, RequestMatch.Kind.PREFIX, "")));

    assertThat(index.find(host, "/", false, any -> true) != null).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "/shop.Cart, /shop.Cart/Add, true",
    "/shop.Cart, /shop.Carts/Add, false",
    "/shop.Cart, /shop.Cart/Add/More, false",
    "/shop.*, /shop.v1.Cart/Add, true",
    "/shop.*, /shopping.Cart/Add, false",
    "/*, /Cart/Add, true",
    "/*, /../Add, false",
    "/*, /Cart, false"
  })
  void grpcRouteMatchesOnlyMethodsOfItsServices(String service, String path, boolean matches) {
    var index = index(List.of(entry("", RequestMatch.Kind.GRPC, service)));

    assertThat(index.find("", path, true, any -> true) != null).isEqualTo(matches);
  }

  @Test
  void testsOnlyTheRoutesOfTheRequestsHostAndPath() {
    List<Entry> entries =
        IntStream.range(0, 10_000)
            .mapToObj(i -> entry("site" + i % 100, RequestMatch.Kind.PREFIX, "/s" + i / 100))
            .toList();
    List<Entry> tested = new ArrayList<>();

    assertThat(
            index(entries)
                .find("site7", "/s42" + "/x".repeat(4000), false, each -> !tested.add(each)))
        .isNull();

    assertThat(tested).containsExactly(entries.get(4207));
  }
}
