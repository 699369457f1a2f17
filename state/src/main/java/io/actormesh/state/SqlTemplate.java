package io.actormesh.state;

import com.typesafe.config.Config;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Expands PostgreSQL statements with the table and column names of a plugin's configuration. In a
 * template, {@code {name}} is a table or column, and {@code [type]} is an array parameter.
 *
 * @param tables the plugin's {@code tables} section
 * @param used the keys of the tables whose columns the templates may name
 */
record SqlTemplate(Config tables, List<String> used) {

  private static final Pattern NAME = Pattern.compile("\\{(\\w+)}");
  private static final Pattern ARRAY = Pattern.compile("\\[(\\w+)]");

  /** A subquery hides the length of the array, which would make PostgreSQL plan every execution. */
  private static final String ARRAY_PARAMETER = "(SELECT ?::$1[])";

  String expand(String template) {
    return NAME.matcher(ARRAY.matcher(template).replaceAll(ARRAY_PARAMETER))
        .replaceAll(key -> Matcher.quoteReplacement(name(key.group(1))));
  }

  private String name(String key) {
    if (used.contains(key)) {
      String schema = tables.getString(key + ".schemaName").strip();
      String table = quoted(tables.getString(key + ".tableName"));
      return schema.isEmpty() ? table : quoted(schema) + "." + table;
    }
    return quoted(
        used.stream()
            .map(table -> tables.getConfig(table + ".columnNames"))
            .reduce(Config::withFallback)
            .orElseThrow()
            .getString(key));
  }

  private static String quoted(String name) {
    return '"' + name.replace("\"", "\"\"") + '"';
  }
}
