package io.actormesh.membership.consul;

import io.actormesh.membership.consul.ConsulException.Kind;
import io.actormesh.runtime.failure.StageFailures;
import java.io.IOException;
import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Creates exceptions for failed Consul requests, each with a suggested fix. */
final class ConsulErrors {

  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int TOO_MANY_REQUESTS = 429;

  /**
   * Matches the error messages that older Consul versions return with status 500 instead of 404.
   */
  private static final Pattern NOT_FOUND_MESSAGE =
      Pattern.compile("Unknown (check|service) |CheckID .* does not have associated TTL");

  private static final int MIN_SERVER_ERROR_STATUS = 500;
  private static final int MAX_BODY_LENGTH = 300;

  private ConsulErrors() {}

  /** Returns the exception for a response with a status other than 200. */
  static ConsulException errorResponse(String request, int status, String body) {
    String text = body.strip();
    String message =
        request
            + " failed with status "
            + status
            + ": "
            + text.substring(0, Math.min(MAX_BODY_LENGTH, text.length()));
    if (status == FORBIDDEN) {
      return forbidden(message);
    }
    if (status == NOT_FOUND || NOT_FOUND_MESSAGE.matcher(text).lookingAt()) {
      return new ConsulException(
          Kind.NOT_FOUND, message, "Register the service with the Consul agent.");
    }
    if (status == TOO_MANY_REQUESTS) {
      return new ConsulException(
          Kind.UNAVAILABLE,
          message,
          "The request will be retried. If the error persists, raise the limits in Consul's"
              + " configuration.");
    }
    return status >= MIN_SERVER_ERROR_STATUS
        ? new ConsulException(
            Kind.UNAVAILABLE, message, "Check Consul's log; the Consul cluster may have no leader.")
        : new ConsulException(
            Kind.REJECTED,
            message,
            "See Consul's response for the reason why it rejected the request.");
  }

  /** Returns the exception for a request that received no response. */
  static ConsulException noResponse(URI address, @Nullable Throwable failure) {
    return new ConsulException(
        Kind.UNAVAILABLE,
        "No response from Consul at " + address + ": " + StageFailures.unwrapOrNull(failure),
        "Check that the Consul agent is running and that actormesh.consul.address is correct.");
  }

  static ConsulException forbidden(String problem) {
    return new ConsulException(
        Kind.FORBIDDEN,
        problem,
        "Grant that permission to the ACL token in actormesh.consul.token or token-file.");
  }

  static ConsulException unreadableToken(IOException failure) {
    return new ConsulException(
        Kind.FORBIDDEN,
        "Failed to read actormesh.consul.token-file: " + failure.getMessage(),
        "Set it to a file that contains the ACL token and is readable by the node.");
  }

  /** Converts the failure of a client stage into a {@link ConsulException}. */
  static ConsulException of(URI address, @Nullable Throwable failure) {
    return StageFailures.unwrapOrNull(failure) instanceof ConsulException consulException
        ? consulException
        : noResponse(address, failure);
  }
}
