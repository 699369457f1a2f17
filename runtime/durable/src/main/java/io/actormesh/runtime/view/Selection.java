package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The filters and the order of a query, as the application has specified them. */
record Selection(List<Filter> filters, List<Order> orders) {

  static final Selection ALL = new Selection(List.of(), List.of());

  record Filter(String field, @Nullable Object value) {}

  record Order(String field, boolean descending) {}

  Selection where(String field, @Nullable Object value) {
    Filter added = new Filter(requireNonNull(field, "field"), RowField.unwrap(value));
    return new Selection(Stream.concat(filters.stream(), Stream.of(added)).toList(), orders);
  }

  Selection orderBy(String field, boolean descending) {
    Order added = new Order(requireNonNull(field, "field"), descending);
    return new Selection(filters, Stream.concat(orders.stream(), Stream.of(added)).toList());
  }
}
