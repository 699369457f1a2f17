package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.config.HttpOptions;
import java.util.List;
import java.util.Optional;

/**
 * The limits of an operation's default route and gRPC method, which cannot declare their own.
 *
 * @param strictest the limits if {@code ingress.limit-file-streams} is on
 * @param loosest the limits otherwise, which reject only input that no declared route accepts
 */
public record OperationLimits(InputLimits strictest, InputLimits loosest) {

  /** The limits of an operation without declared routes. */
  public static final OperationLimits NONE =
      new OperationLimits(InputLimits.NONE, InputLimits.NONE);

  /** Combines the bodies of an operation's declared routes, which are empty for JSON. */
  public static OperationLimits of(List<Optional<RequestContent>> routes) {
    return new OperationLimits(
        InputLimits.of(routes.stream().flatMap(Optional::stream).toList()),
        InputLimits.loosest(routes));
  }

  /** Returns the limits that apply with the given options. */
  public InputLimits under(HttpOptions options) {
    return options.limitsFileStreams() ? strictest : loosest;
  }
}
