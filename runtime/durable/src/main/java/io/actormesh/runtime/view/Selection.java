package io.actormesh.runtime.view;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The filters, the order and the offset of a query, as the application has specified them.
 *
 * @param pagesByOffset whether the application has set an offset, even if it is 0
 */
record Selection(List<Filter> filters, List<Order> orders, int offset, boolean pagesByOffset) {
  static final Selection ALL = new Selection(List.of(), List.of(), 0, false);

  enum Operator {
    EQUALS,
    IN,
    CONTAINS,
    STARTS_WITH,
    AT_LEAST,
    ABOVE,
    AT_MOST,
    BELOW
  }

  /** A filter, which has one value unless its operator is {@code IN}. */
  record Filter(String field, Operator operator, List<@Nullable Object> values) {
    boolean isRange() {
      return operator != Operator.EQUALS
          && operator != Operator.IN
          && operator != Operator.CONTAINS;
    }
  }

  record Order(String field, boolean descending) {}

  Selection where(String field, @Nullable Object value) {
    return where(field, Operator.EQUALS, Collections.singleton(value));
  }

  Selection where(String field, Operator operator, Collection<?> values) {
    Filter added =
        new Filter(
            requireNonNull(field, "field"),
            operator,
            values.stream().map(RowField::unwrap).toList());
    return new Selection(
        Stream.concat(filters.stream(), Stream.of(added)).toList(), orders, offset, pagesByOffset);
  }

  Selection orderBy(String field, boolean descending) {
    Order added = new Order(requireNonNull(field, "field"), descending);
    return new Selection(
        filters, Stream.concat(orders.stream(), Stream.of(added)).toList(), offset, pagesByOffset);
  }

  Selection withOffset(int rows) {
    return new Selection(filters, orders, rows, true);
  }

  /** Returns the same rows without an order and an offset. */
  Selection unordered() {
    return new Selection(filters, List.of(), 0, false);
  }
}
