package io.actormesh.runtime.view;

import java.util.List;
import java.util.Optional;

/**
 * A page of the result of a {@link ViewQuery}.
 *
 * @param rows the rows, in the order of the query
 * @param next the cursor of the next page, or empty if this is the last page. A cursor is URL-safe
 *     and valid on every node. It is not encrypted, and contains the key and the sort fields of the
 *     last row
 * @param <R> the row type
 */
public record ViewPage<R>(List<R> rows, Optional<String> next) {

  /** Creates a page with an immutable copy of {@code rows}. */
  public ViewPage {
    rows = List.copyOf(rows);
  }
}
