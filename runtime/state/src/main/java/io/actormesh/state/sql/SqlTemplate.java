package io.actormesh.state.sql;

import com.typesafe.config.Config;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A template expander that inserts the table and column names from a plugin's configuration into
 * SQL statements. In a template, {@code {name}} is a table or column, and {@code [type]} is a
 * PostgreSQL array parameter.
 *
 * @param tables the plugin's {@code tables} section
 * @param used the configuration keys of the tables that the templates may reference
 * @param quote a function that quotes an identifier
 */
public record SqlTemplate(Config tables, List<String> used, UnaryOperator<String> quote) {

  private static final Pattern NAME = Pattern.compile("\\{(\\w+)}");
  private static final Pattern ARRAY = Pattern.compile("\\[(\\w+)]");

  /**
   * The SQL for an array parameter. The subquery hides the array's length from the planner;
   * otherwise PostgreSQL would plan the statement again for every execution.
   */
  private static final String ARRAY_PARAMETER = "(SELECT ?::$1[])";

  /** Creates a template for PostgreSQL. */
  public SqlTemplate(Config tables, List<String> used) {
    this(tables, used, name -> '"' + name.replace("\"", "\"\"") + '"');
  }

  /** Returns a copy that quotes identifiers for the database of a connection. */
  public SqlTemplate quotedFor(Connection connection) throws SQLException {
    String mark = connection.getMetaData().getIdentifierQuoteString();
    return new SqlTemplate(tables, used, name -> mark + name.replace(mark, mark + mark) + mark);
  }

  public String expand(String template) {
    return NAME.matcher(expandArrays(template))
        .replaceAll(key -> Matcher.quoteReplacement(name(key.group(1))));
  }

  /** Expands the array parameters of a template that contains no table or column names. */
  public static String expandArrays(String template) {
    return ARRAY.matcher(template).replaceAll(ARRAY_PARAMETER);
  }

  private String name(String key) {
    if (used.contains(key)) {
      String schema = tables.getString(key + ".schemaName").strip();
      String table = quote.apply(tables.getString(key + ".tableName"));
      return schema.isEmpty() ? table : quote.apply(schema) + "." + table;
    }
    return quote.apply(
        used.stream()
            .map(table -> tables.getConfig(table + ".columnNames"))
            .reduce(Config::withFallback)
            .orElseThrow()
            .getString(key));
  }
}
