package io.actormesh.runtime.view;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A query of a {@link View}. Immutable and thread-safe; no method blocks.
 *
 * <p>A query is validated when it runs. Its stage fails with {@link IllegalArgumentException} if a
 * field does not exist, a value has the wrong type, or no index serves the query. It fails with a
 * {@code MeshFailure} with the code {@code MESH-BAD-REQUEST} if the limit or the cursor is invalid,
 * and with {@code MESH-VIEW-UNAVAILABLE} if the view is not ready or the database fails.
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
   *     or an empty string for the first page
   */
  CompletionStage<ViewPage<R>> page(int limit, String cursor);
}
