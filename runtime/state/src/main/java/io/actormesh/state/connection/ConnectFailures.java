package io.actormesh.state.connection;

import io.actormesh.runtime.config.DatabaseUrl;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.state.sql.UnmetRequirement;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Distinguishes an outage from an {@link UnmetRequirement}. */
public final class ConnectFailures {

  private static final int MAX_CAUSES = 20;

  /** The states with which PostgreSQL's driver itself refuses a server or a parameter. */
  private static final Set<String> REFUSED = Set.of("08004", "08006", "08P01", "22023");

  private ConnectFailures() {}

  /**
   * Returns the exception for a failed attempt to connect, whose message does not quote the URL.
   */
  static SQLException translate(String url, SQLException failure) {
    String message = String.valueOf(failure.getMessage());
    String redacted = message.replace(url, DatabaseUrl.redact(url));
    List<String> requested =
        DatabaseUrl.parameters(url).keySet().stream()
            .filter(DatabaseUrl::isSecurityParameter)
            .filter(name -> !name.equals("sslfactory"))
            .toList();
    if (!requested.isEmpty() && isRefusal(failure)) {
      String reason = redacted.lines().findFirst().orElse("");
      return new UnmetRequirement(
          "The server does not meet the URL's parameters "
              + String.join(", ", requested)
              + ": "
              + reason.replaceFirst("\\.$", ""),
          "Correct actormesh.state.url, or the server's TLS and authentication settings",
          failure);
    }
    Optional<UnmetRequirement> rejection =
        SearchPath.rejection(DatabaseUrl.parameters(url), message);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    return redacted.equals(message)
        ? failure
        : new SQLException(redacted, failure.getSQLState(), failure.getErrorCode());
  }

  private static boolean isRefusal(SQLException failure) {
    boolean outage =
        causes(failure)
            .anyMatch(
                cause ->
                    cause instanceof SocketException
                        || cause instanceof InterruptedIOException
                        || cause instanceof EOFException
                        || cause instanceof UnknownHostException);
    return !outage
        && !isFromServer(failure)
        && (REFUSED.contains(String.valueOf(failure.getSQLState()))
            || causes(failure).anyMatch(SSLException.class::isInstance));
  }

  /** Returns whether the server has sent the error. Poolers report outages with the same states. */
  private static boolean isFromServer(SQLException failure) {
    try {
      // The application supplies the driver, so this module cannot refer to PSQLException.
      return failure.getClass().getMethod("getServerErrorMessage").invoke(failure) != null;
    } catch (ReflectiveOperationException otherDriver) {
      return causes(failure).noneMatch(SSLException.class::isInstance);
    }
  }

  /**
   * Returns the problem and its fix if the database refuses a test connection for a reason that no
   * retry resolves. Connects only if the URL has such a reason. Blocks.
   */
  public static Optional<String> unmetRequirement(String url, StateSettings settings) {
    Map<String, String> parameters = DatabaseUrl.parameters(url);
    if (parameters.keySet().stream().noneMatch(DatabaseUrl::isSecurityParameter)
        && SearchPath.requested(parameters).isEmpty()
        && !DurableCommits.mayRefuse(url)) {
      return Optional.empty();
    }
    try {
      Connections.open(url, settings).close();
      return Optional.empty();
    } catch (SQLException e) {
      return unmet(e);
    }
  }

  /** Returns the problem and its fix if a failure is due to an {@link UnmetRequirement}. */
  static Optional<String> unmet(Throwable failure) {
    return causes(failure)
        .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
        .filter(UnmetRequirement.class::isInstance)
        .findFirst()
        .map(Throwable::getMessage);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
