package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.StartRejectedException;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.parts.NodeParts;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.jspecify.annotations.Nullable;

/** Converts startup failures into exceptions with actionable messages. */
final class StartFailures {

  /**
   * Matches the messages of bind failures, because native transports do not throw {@link
   * BindException}.
   */
  private static final Pattern BIND_FAILURE =
      Pattern.compile("ind failed|ddress already in use|assign requested address");

  private StartFailures() {}

  /**
   * Returns the exception to report for a startup failure.
   *
   * @param step the step that failed, as a verb phrase such as "open the HTTP port", or an empty
   *     string if unknown
   */
  static RuntimeException of(String node, NodeSettings settings, String step, Throwable failure) {
    Throwable cause = unwrap(failure);
    if (cause instanceof StartException || cause instanceof ConfigurationException) {
      return (RuntimeException) cause;
    }
    if (cause instanceof StartRejectedException rejected) {
      return new StartException(rejected.summary(), rejected.findings(), rejected.getCause());
    }
    if (isBindFailure(cause)) {
      return new StartException(
          "Node " + node + " failed to start.",
          List.of(String.valueOf(cause.getMessage()), portAdvice(settings)),
          cause);
    }
    return new StartException(
        "Node " + node + " failed to start.", List.of(describe(step, cause)), cause);
  }

  /**
   * Returns the cause of a failed start. A rejection takes precedence, because it makes the running
   * step fail with an unrelated error.
   *
   * @param rejection the reason why the node may not use its database, or null
   */
  static Throwable causeOf(String node, Throwable failure, @Nullable String rejection) {
    return rejection == null
        ? failure
        : new StartException("Node " + node + " failed to start.", List.of(rejection), null);
  }

  /** Returns the exception for a node that terminated during startup. */
  static StartException terminatedDuringStart(NodeParts node) {
    String reason =
        CoordinatedShutdown.get(node.system())
            .getShutdownReason()
            .map(Object::toString)
            .orElse("unknown");
    return new StartException(
        "Node " + node.name() + " failed to start.",
        List.of("The node terminated before it became ready. Shutdown reason: " + reason + "."),
        null);
  }

  /**
   * Describes a failure. Messages of Actormesh exceptions are self-contained; for other exceptions,
   * the step and the exception type are included.
   */
  private static String describe(String step, Throwable cause) {
    if (cause.getMessage() != null && cause.getClass().getName().startsWith("io.actormesh.")) {
      return cause.getMessage();
    }
    return (step.isEmpty() ? "" : "Failed to " + step + ": ") + cause;
  }

  private static boolean isBindFailure(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof BindException
          || BIND_FAILURE.matcher(String.valueOf(cause.getMessage())).find()) {
        return true;
      }
    }
    return false;
  }

  private static String portAdvice(NodeSettings settings) {
    return "A port is already in use, or the bind address does not belong to this machine. The"
        + " configured ports are cluster "
        + settings.cluster().bindPort()
        + " (MESH_PORT), link "
        + settings.link().bindPort()
        + " (MESH_LINK_PORT), HTTP "
        + (settings.ingress().port().isPresent() ? settings.ingress().port().getAsInt() : "none")
        + " (MESH_HTTP_PORT) and admin "
        + settings.admin().port()
        + " (MESH_ADMIN_PORT). Set a port to 0 to select a free port.";
  }

  static Throwable unwrap(Throwable failure) {
    Throwable inner = failure;
    while ((inner instanceof CompletionException || inner instanceof UncheckedIOException)
        && inner.getCause() != null) {
      inner = inner.getCause();
    }
    return inner;
  }
}
