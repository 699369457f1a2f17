package io.actormesh.state.connection;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.state.DatabaseHistory;
import io.actormesh.runtime.state.HistoryGate;
import io.actormesh.state.sql.SqlErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to the latest primary among the servers of a PostgreSQL URL. The driver would
 * take the first writable server, which may be a former primary that has restarted. All methods
 * block. This class is thread-safe.
 */
final class Primaries {

  /** An open connection, with the history of its server. */
  record Session(Connection connection, DatabaseHistory history) {}

  private record Choice(String host, String process) {}

  private static final Pattern HOSTS = Pattern.compile("(?s)(jdbc:postgresql://)([^/?]+)(.*)");

  /** The URL of each server, by host. */
  private final Map<String, String> urls = new LinkedHashMap<>();

  private final HistoryGate gate;
  private volatile @Nullable Choice choice;

  Primaries(String url, HistoryGate gate) {
    this.gate = gate;
    Matcher parts = HOSTS.matcher(url);
    if (parts.matches()) {
      for (String host : parts.group(2).split(",", -1)) {
        urls.put(host, parts.group(1) + host + parts.group(3));
      }
    } else {
      urls.put("localhost", url);
    }
  }

  /** Connects to the last primary. If that has failed or restarted, compares all servers. */
  Session open(Properties properties) throws SQLException {
    Choice last = choice;
    List<String> hosts = new ArrayList<>(urls.keySet());
    hosts.sort(Comparator.comparing(host -> last == null || !host.equals(last.host())));
    Map<String, Session> found = new LinkedHashMap<>();
    List<SQLException> failures = new ArrayList<>();
    for (String host : hosts) {
      try {
        Session session = open(host, properties);
        found.put(host, session);
        if (new Choice(host, session.history().process()).equals(last)
            && refusal(session.history()).isEmpty()) {
          break;
        }
      } catch (SQLException e) {
        failures.add(e);
      }
    }
    return select(found, failures);
  }

  private Session open(String host, Properties properties) throws SQLException {
    Connection connection = StateDriver.open(requireNonNull(urls.get(host)), properties);
    try {
      return new Session(connection, PostgresHistory.read(connection, host));
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private Session select(Map<String, Session> found, List<SQLException> failures)
      throws SQLException {
    Session selected = null;
    for (Map.Entry<String, Session> each : found.entrySet()) {
      DatabaseHistory history = each.getValue().history();
      Optional<String> refusal = refusal(history);
      refusal.ifPresent(reason -> failures.add(0, new SQLException(reason, "08004")));
      if (selected == null
          && refusal.isEmpty()
          && found.values().stream().noneMatch(other -> other.history().succeeds(history))) {
        selected = each.getValue();
        choice = new Choice(each.getKey(), history.process());
      } else {
        each.getValue().connection().close();
      }
    }
    if (selected == null) {
      throw failures.size() == 1 ? failures.get(0) : combine(failures);
    }
    return selected;
  }

  private static SQLException combine(List<SQLException> failures) {
    SQLException all =
        new SQLException(
            failures.stream().map(SqlErrors::describe).collect(Collectors.joining(". ")),
            failures.get(0).getSQLState());
    failures.forEach(all::addSuppressed);
    return all;
  }

  /** Returns a warning for each former primary in the URL that accepts writes. */
  List<String> warnings(Properties properties) {
    Choice current = choice;
    DatabaseHistory used = gate.used();
    if (current == null || used == null || used.timeline() <= 1) {
      return List.of();
    }
    return urls.keySet().stream()
        .filter(host -> !host.equals(current.host()))
        .flatMap(host -> warning(host, properties).stream())
        .toList();
  }

  private Optional<String> warning(String host, Properties properties) {
    try {
      Session session = open(host, properties);
      session.connection().close();
      return refusal(session.history());
    } catch (SQLException downOrStandby) {
      return Optional.empty();
    }
  }

  /** Returns the problem and its fix if the history is that of a former primary. */
  Optional<String> refusal(DatabaseHistory history) {
    return gate.successorOf(history)
        .map(
            successor ->
                String.format(
                    Locale.ROOT,
                    "The mesh refuses the database server %s, which is a former primary: it has timeline"
                        + " %d, and %s has been promoted to timeline %d. Stop it, or make it a"
                        + " standby. To return to it, stop all nodes before you start any of them.",
                    history.server(),
                    history.timeline(),
                    successor.server(),
                    successor.timeline()));
  }
}
