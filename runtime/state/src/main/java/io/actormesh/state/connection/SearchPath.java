package io.actormesh.state.connection;

import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.UnmetRequirement;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Verifies that a connection to PostgreSQL uses the schema that its URL requests. The driver sends
 * the schema as a startup parameter, which a pooler may drop, and the server skips a missing
 * schema.
 */
final class SearchPath {

  private static final Pattern OPTION =
      Pattern.compile("(?i)(?:-c\\s*|--)search[_-]path=((?:\\\\.|\\S)+)");

  private static final Pattern FIRST_SCHEMA =
      Pattern.compile("\\s*(?:\"((?:[^\"]|\"\")+)\"|([^\\s,]+))");

  /** The schema of new tables, and the tables that the names resolve to. */
  private static final String RESOLUTION =
      """
      concat_ws(' ', current_schema(), to_regclass('event_journal')::oid, to_regclass('actormesh_reminder')::oid,
        to_regclass('actormesh_member')::oid, to_regclass('actormesh_consumer')::oid,
        to_regclass('actormesh_view')::oid, to_regclass('actormesh_idempotency_key')::oid)
      """;

  /** The columns are evaluated in order, and the requested path ends with the statement. */
  private static final String COMPARISON =
      "SELECT quote_ident(current_user), current_setting('search_path'), "
          + (RESOLUTION + ", set_config('search_path', ?, true), " + RESOLUTION)
          + ", (SELECT has_schema_privilege(oid, 'USAGE') FROM pg_namespace WHERE nspname = ?::name)";

  /** The fix for a pooler that rejects or drops the schema. */
  private static final String ROLE_FIX =
      "Give this mesh its own database user, run: ALTER ROLE %s SET search_path = %s; and restart the pooler";

  private record Result(
      String user, String actual, boolean applied, boolean exists, boolean usable) {}

  private SearchPath() {}

  /** Returns the search path that the parameters of a URL request. */
  static Optional<String> requested(Map<String, String> parameters) {
    return Optional.ofNullable(parameters.get("currentSchema"))
        .or(
            () ->
                OPTION
                    .matcher(parameters.getOrDefault("options", ""))
                    .results()
                    .reduce((earlier, later) -> later)
                    .map(option -> option.group(1).replaceAll("\\\\(.)", "$1")))
        .filter(path -> !path.isBlank());
  }

  /** Returns the name of the first schema of a path, as PostgreSQL folds and unquotes it. */
  static String firstSchema(String path) {
    Matcher name = FIRST_SCHEMA.matcher(path);
    if (!name.lookingAt()) {
      return path;
    }
    return name.group(1) == null
        ? name.group(2).toLowerCase(Locale.ROOT)
        : name.group(1).replace("\"\"", "\"");
  }

  /** Fails unless an auto-commit connection uses the requested schema, if there is one. */
  static void verify(Connection connection, Map<String, String> parameters) throws SQLException {
    String path = requested(parameters).orElse(null);
    if (path == null) {
      return;
    }
    String schema = firstSchema(path);
    Result result =
        Jdbc.query(
                connection,
                COMPARISON,
                row ->
                    new Result(
                        row.getString(1),
                        row.getString(2),
                        row.getString(3).equals(row.getString(5)),
                        row.getObject(6) != null,
                        row.getBoolean(6)),
                path,
                schema)
            .get(0);
    String quoted = '"' + schema.replace("\"", "\"\"") + '"';
    if (!result.usable() && !schema.equals("$user")) {
      throw result.exists()
          ? new UnmetRequirement(
              "The database user " + result.user() + " cannot use the URL's schema " + quoted,
              "Run: GRANT USAGE ON SCHEMA " + quoted + " TO " + result.user())
          : new UnmetRequirement(
              "The URL's schema " + quoted + " does not exist",
              "Correct actormesh.state.url, or run: CREATE SCHEMA "
                  + (quoted + " AUTHORIZATION " + result.user()));
    }
    if (!result.applied()) {
      throw new UnmetRequirement(
          ("The connection has the search path " + result.actual() + " (expected: " + path + "),")
              + " because a pooler or proxy drops the URL's schema",
          "If this mesh's tables are on that path, remove the schema from actormesh.state.url. If not: "
              + String.format(Locale.ROOT, ROLE_FIX, result.user(), path));
    }
  }

  /** Returns the explanation if a connection has failed because a pooler rejects the schema. */
  static Optional<UnmetRequirement> rejection(Map<String, String> parameters, String message) {
    return requested(parameters)
        .filter(
            path -> message.matches("(?s).*unsupported startup parameter.*(search_path|options).*"))
        .map(
            path ->
                new UnmetRequirement(
                    "The pooler rejects the URL's schema " + path,
                    "Remove the schema from actormesh.state.url. "
                        + String.format(Locale.ROOT, ROLE_FIX, "<user>", path)));
  }
}
