package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.time.LogThrottle;
import java.net.InetAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when clients behind an untrusted proxy are rate limited. The ingress treats such a
 * proxy as a single client, so all clients behind it share one limit.
 */
public final class SharedClientWarning {

  private static final Logger LOG = LoggerFactory.getLogger(SharedClientWarning.class);

  private final LogThrottle logLimiter;

  SharedClientWarning(long nowNanos) {
    this.logLimiter = LogThrottle.oncePerMinute(nowNanos);
  }

  /**
   * Logs the warning, at most once per minute, if a rate limit rejected an anonymous request from
   * an untrusted proxy.
   */
  void onFailure(RequestExchange exchange, MeshFailure failure, long nowNanos) {
    if (failure.code() == FailureCode.RATE_LIMIT && exchange.identity == null) {
      Optional<InetAddress> proxy = exchange.untrustedProxy();
      if (proxy.isPresent() && logLimiter.isDue(nowNanos)) {
        LOG.warn(
            "Rejecting requests because all clients behind the untrusted proxy {} share one rate"
                + " limit. If you operate this proxy, add it to actormesh.ingress.trusted-proxies"
                + " to limit each client separately.",
            proxy.get().getHostAddress());
      }
    }
  }
}
