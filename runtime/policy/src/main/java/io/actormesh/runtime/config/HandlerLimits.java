package io.actormesh.runtime.config;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * The bounds on the depth and the duration of the calls that a node serves.
 *
 * @param maxCallDepth the maximum number of calls in a chain of nested calls
 * @param interruptAfter the time past its deadline after which a function is interrupted, if ever
 * @param exemptsNestedCalls whether nested calls may exceed a configured concurrency limit
 * @hidden
 */
@ApiStatus.Internal
public record HandlerLimits(
    int maxCallDepth, Optional<Duration> interruptAfter, boolean exemptsNestedCalls) {

  /** Reads the settings from a configuration that the node validates. */
  public static HandlerLimits of(Config config) {
    return read(StrictConfig.of(config, "actormesh", new Findings()));
  }

  static HandlerLimits read(StrictConfig root) {
    StrictConfig node = root.section("node");
    Duration after =
        node.durationOr(
            "interrupt-functions-after",
            Duration.ofSeconds(1),
            Duration.ofDays(1),
            "never",
            Duration.ZERO);
    return new HandlerLimits(
        node.integerOr("max-call-depth", 100_000, "unlimited", Integer.MAX_VALUE),
        after.isZero() ? Optional.empty() : Optional.of(after),
        node.flag("exempt-nested-calls"));
  }
}
