package io.actormesh.samples.storefront;

import io.actormesh.samples.storefront.Catalog.Product;
import io.actormesh.samples.storefront.Pricing.Products;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Simulates a new release of the pricing service, controlled by environment variables. For example,
 * {@code SHOP_SALE=10} reduces all prices by 10%, and {@code SHOP_PRICING_MILLIS=300} delays each
 * price lookup by 300 ms.
 */
record NextRelease(int sale, long millis) {

  static NextRelease of(Map<String, String> environment) {
    return new NextRelease(
        Integer.parseInt(environment.getOrDefault("SHOP_SALE", "0")),
        Long.parseLong(environment.getOrDefault("SHOP_PRICING_MILLIS", "0")));
  }

  Products decorate(Products delegate) {
    if (sale == 0 && millis == 0) {
      return delegate;
    }
    Executor delayed = CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS);
    return (clients, sku) -> delegate.find(clients, sku).thenApplyAsync(this::discounted, delayed);
  }

  private Product discounted(Product product) {
    return new Product(product.sku(), product.title(), product.cents() * (100 - sale) / 100);
  }
}
