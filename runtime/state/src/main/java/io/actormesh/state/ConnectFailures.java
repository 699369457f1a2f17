package io.actormesh.state;

import io.actormesh.runtime.config.DatabaseUrl;
import java.io.EOFException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Distinguishes an outage from a server that does not meet the security parameters of the URL. */
final class ConnectFailures {

  private static final int MAX_CAUSES = 20;

  /** The states with which PostgreSQL's driver itself refuses a server or a parameter. */
  private static final Set<String> REFUSED = Set.of("08004", "08006", "08P01", "22023");

  /** A failure that no retry resolves. */
  private static final class Unmet extends SQLException {
    private static final long serialVersionUID = 1;

    Unmet(String message, SQLException driver) {
      super(message, driver.getSQLState(), driver.getErrorCode(), driver.getCause());
    }
  }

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
      return new Unmet(
          "The server does not meet the URL's parameters "
              + String.join(", ", requested)
              + ": "
              + reason,
          failure);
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

  /** Returns the problem and its fix if a failure is due to an unmet security parameter. */
  static Optional<String> unmet(Throwable failure) {
    return causes(failure)
        .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
        .filter(Unmet.class::isInstance)
        .findFirst()
        .map(
            cause ->
                String.valueOf(cause.getMessage()).replaceFirst("\\.$", "")
                    + ". Correct actormesh.state.url, or the server's TLS and authentication settings");
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
  }
}
