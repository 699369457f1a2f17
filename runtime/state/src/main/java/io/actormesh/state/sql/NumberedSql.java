package io.actormesh.state.sql;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * A statement that refers to its parameters as {@code ?1}, {@code ?2} and so on, so that it can use
 * a parameter several times. JDBC has only positional parameters.
 */
public final class NumberedSql {

  private static final Pattern PARAMETER = Pattern.compile("\\?(\\d+)");

  private final String text;
  private final int[] indexes;

  public NumberedSql(String sql) {
    text = PARAMETER.matcher(sql).replaceAll("?");
    indexes =
        PARAMETER.matcher(sql).results().mapToInt(m -> Integer.parseInt(m.group(1)) - 1).toArray();
  }

  /** Returns the statement with positional parameters. */
  public String text() {
    return text;
  }

  /** Returns the positional arguments for the values of the numbered parameters. */
  public Object[] arguments(Object... values) {
    return Arrays.stream(indexes).mapToObj(index -> values[index]).toArray();
  }
}
