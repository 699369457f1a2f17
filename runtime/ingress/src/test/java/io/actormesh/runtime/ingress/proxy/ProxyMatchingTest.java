package io.actormesh.runtime.ingress.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyMatchingTest {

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
    assertThat(ProxyMatching.matchesHost(pattern, host)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "/shop.Cart, /shop.Cart/Add, Add",
    "/shop.Cart, /shop.Carts/Add,",
    "/shop.Cart, /shop.Cart/Add/More,",
    "/shop.*, /shop.v1.Cart/Add, Add",
    "/shop.*, /shopping.Cart/Add,",
    "/*, /Cart/Add, Add",
    "/*, /../Add,",
    "/*, /Cart,"
  })
  void grpcRouteMatchesOnlyMethodsOfItsServices(
      String service, String path, @Nullable String method) {
    assertThat(ProxyMatching.grpcMethod(service, path)).isEqualTo(method);
  }
}
