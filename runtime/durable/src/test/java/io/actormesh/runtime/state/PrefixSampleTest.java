package io.actormesh.runtime.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefixSampleTest {

  @ParameterizedTest
  @CsvSource({
    "cart|ann, 1/cart/item, cart|, cart",
    "Cart|auth0|1, 1/basket/item, Cart|, basket",
    "shopping-cart-a-b, 1/shopping-cart/item, shopping-cart-, shopping-cart",
    "Cart:ann, 1/cart/item, Cart:, cart",
    "cart17, 1/cart/item, cart, cart",
    "cart|ann, com.example.Item, cart|, cart",
    "4711, '', 4, 4"
  })
  void infersThePrefixAndTheService(String id, String manifest, String prefix, String service) {
    PrefixSample sample = new PrefixSample(id, manifest);

    assertThat(sample.prefix()).isEqualTo(prefix);
    assertThat(sample.prefix() + sample.key()).isEqualTo(id);
    assertThat(sample.service()).isEqualTo(service);
  }
}
