package io.actormesh.state.sql;

/** Ends the page of a query at a size in bytes, before the database sends its rows. */
public final class ByteLimit {

  private ByteLimit() {}

  /**
   * Returns a query for the rows of a page up to the first one that reaches the limit. It has at
   * least one row if the page has. PostgreSQL knows the size of a value without reading it.
   *
   * @param page a query that limits the number of rows, and whose columns have distinct names
   * @param value the column with the large values, which must be a BLOB in H2
   * @param order the sort columns of the page
   */
  public static String upTo(long bytes, String page, String value, String order) {
    return upToSize(bytes, page, sizeOf(value), order);
  }

  /** Limits a page that has the sizes of its rows in a column, instead of their values. */
  public static String upToSize(long bytes, String page, String size, String order) {
    return "SELECT * FROM "
        + sized(page, size, order)
        + " WHERE mesh_before < "
        + bytes
        + " ORDER BY "
        + order;
  }

  /**
   * Returns a table named "sized", whose last column {@code mesh_before} is the size of the earlier
   * rows.
   */
  public static String sized(String page, String size, String order) {
    return ("(SELECT candidates.*, sum("
            + size
            + ") OVER (ORDER BY "
            + order
            + " ROWS UNBOUNDED PRECEDING) - "
            + size)
        + (" AS mesh_before FROM (" + page + ") candidates) sized");
  }

  public static String sizeOf(String value) {
    return "coalesce(octet_length(" + value + "), 0)";
  }
}
