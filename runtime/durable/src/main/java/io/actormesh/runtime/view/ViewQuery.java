package io.actormesh.runtime.view;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A query of a {@link View}. Immutable and thread-safe; no method blocks.
 *
 * <p>A query is validated when it runs. Its stage fails with {@link IllegalArgumentException} if a
 * field does not exist, a value has the wrong type, or no index serves the query. It fails with a
 * {@code MeshFailure} with the code {@code MESH-BAD-REQUEST} if the cursor is invalid or a size is
 * out of range, and with {@code MESH-VIEW-UNAVAILABLE} if the view is not ready or the database
 * fails. A query has at most 32 filters, 1,000 combinations of {@link #whereIn} values in its
 * index, and 256 bytes in a text bound.
 *
 * <p>A page ends early at 1/32 of the heap or 4 MiB, whichever is larger. A result without a
 * continuation, from {@link ViewClient#getAll} or with an offset, fails at four times that size. A
 * page and a count are separate snapshots. The order is the same on PostgreSQL and H2.
 *
 * <p>With a cursor, a late page is as fast as the first on PostgreSQL. A count reads every matching
 * index entry, and {@link #distinct} one for each value. For a page with {@link #whereIn},
 * PostgreSQL reads one page for each value, and H2 sorts all matching entries.
 *
 * @param <R> the row type
 */
public interface ViewQuery<R> {

  /** The maximum page size. */
  int MAX_LIMIT = 500;

  /**
   * Returns a query that also requires a field to equal a value.
   *
   * @param value a value of the field's type. Null and an empty {@code Optional} both select the
   *     rows in which the field is null or empty
   */
  ViewQuery<R> where(String field, @Nullable Object value);

  /**
   * Returns a query that also requires a field, or any element of an indexed list, to equal one of
   * the values. An empty collection selects no row. A query has at most 1,000 such values, and none
   * is null.
   */
  default ViewQuery<R> whereIn(String field, Collection<?> values) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement whereIn");
  }

  /** Returns a query that also requires an indexed list or set to contain an element. */
  default ViewQuery<R> whereContains(String field, Object element) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereContains");
  }

  /**
   * Returns a query that also requires a text to start with a case-sensitive prefix of at most 256
   * bytes.
   */
  default ViewQuery<R> whereStartsWith(String field, String prefix) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereStartsWith");
  }

  /**
   * Returns a query that also requires a field to be greater than or equal to a value, in the order
   * of {@link #orderBy}. No range contains null.
   */
  default ViewQuery<R> whereAtLeast(String field, Object value) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereAtLeast");
  }

  /** Returns a query that also requires a field to be greater than a value. */
  default ViewQuery<R> whereAbove(String field, Object value) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereAbove");
  }

  /** Returns a query that also requires a field to be less than or equal to a value. */
  default ViewQuery<R> whereAtMost(String field, Object value) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereAtMost");
  }

  /** Returns a query that also requires a field to be less than a value. */
  default ViewQuery<R> whereBelow(String field, Object value) {
    throw new UnsupportedOperationException(
        getClass().getName() + " does not implement whereBelow");
  }

  /**
   * Returns a query that sorts by a field in ascending order, with nulls last. Text is sorted by
   * Unicode code point, and enum constants by name. Ties are sorted by the remaining fields of the
   * index, and then by key. A query has at most one sort field.
   */
  ViewQuery<R> orderBy(String field);

  /** Returns a query whose order is the exact reverse of {@link #orderBy}. */
  ViewQuery<R> orderByDescending(String field);

  /**
   * Returns the first page.
   *
   * @param limit the maximum number of rows, from 1 to {@link #MAX_LIMIT}
   */
  default CompletionStage<ViewPage<R>> page(int limit) {
    return page(limit, "");
  }

  /**
   * Returns the page that follows a cursor. Paging returns each row exactly once, unless the row's
   * indexed fields change in the meantime.
   *
   * @param limit the maximum number of rows, from 1 to {@link #MAX_LIMIT}
   * @param cursor the {@linkplain ViewPage#next() cursor} of the previous page of the same query,
   *     or an empty string for the first page. It is not encrypted, and is valid on every node
   */
  CompletionStage<ViewPage<R>> page(int limit, String cursor);

  /**
   * Returns a query whose first page starts after 0 to 100,000 rows. Unlike a cursor, an offset
   * takes time for each row that it skips.
   */
  default ViewQuery<R> offset(int rows) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement offset");
  }

  /** Returns the number of rows that match the filters, regardless of the offset. */
  default CompletionStage<Long> count() {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement count");
  }

  /**
   * Returns the first different values of a field, or the elements of a list, in sorted order and
   * without null. It needs the index that sorting by the field would need.
   *
   * @param type the boxed class of the values
   * @param limit the maximum number of values, from 1 to {@link #MAX_LIMIT}
   */
  default <T> CompletionStage<List<T>> distinct(String field, Class<T> type, int limit) {
    throw new UnsupportedOperationException(getClass().getName() + " does not implement distinct");
  }
}
