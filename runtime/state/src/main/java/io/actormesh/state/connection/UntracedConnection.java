package io.actormesh.state.connection;

import io.actormesh.runtime.logging.Untraced;
import io.actormesh.runtime.tracing.TracingAgent;
import io.actormesh.state.sql.Proxies;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Statement;

/**
 * Keeps the statements on the node's connections from starting traces under the OpenTelemetry Java
 * agent. A statement that runs within a span, such as one of a consumer's handler, is still traced.
 */
final class UntracedConnection {
  private UntracedConnection() {}

  /** Returns a proxy of the connection, or the connection itself if there is no agent. */
  static Connection wrap(Connection connection) {
    return Untraced.isAgentPresent() ? proxy(Connection.class, connection) : connection;
  }

  @SuppressWarnings("ReferenceEquality") // JDBC objects are compared by identity.
  private static <T> T proxy(Class<T> type, Object target) {
    return Proxies.of(
        type,
        (proxy, method, arguments) ->
            method.getName().equals("equals")
                ? (Object) (proxy == arguments[0])
                : invoke(target, method, arguments));
  }

  private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    Object result =
        TracingAgent.isInSpan()
            ? Proxies.invoke(target, method, arguments)
            : Untraced.call(() -> Proxies.invoke(target, method, arguments));
    Class<?> type = method.getReturnType();
    return Statement.class.isAssignableFrom(type) || type == DatabaseMetaData.class
        ? proxy(type, result)
        : result;
  }
}
