package io.actormesh.runtime.external;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointState;
import io.actormesh.router.NodeHealth;
import io.actormesh.runtime.config.ExternalSettings;
import io.actormesh.runtime.external.call.ExternalLink;
import io.actormesh.runtime.external.http.HttpProtocol;
import io.actormesh.runtime.external.http.ProxySelection;
import io.actormesh.runtime.external.http.Upstream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.actormesh.runtime.external.http.UpstreamTls;
import io.actormesh.runtime.logging.NonBlockingLogger;
import io.actormesh.runtime.policy.ServicePolicy;
import java.net.ProxySelector;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One address of an external service, with its connections and health.
 *
 * <p>An address that refuses connections or has not been checked yet is used only if no other
 * address is ready. It is not excluded, so that a service with a single address is called again as
 * soon as it has restarted.
 */
final class ExternalEndpoint {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ExternalEndpoint.class);
  private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(500);
  private static final int MIN_CONNECTION_LIMIT = 1024;

  private final ExternalSettings settings;
  private final ExternalEnvironment environment;
  private final Runnable changeListener;
  private final UpstreamSettings httpSettings;
  private final Upstream http;
  private final Upstream grpc;
  private final Upstream webSockets;
  private final AtomicBoolean reconnecting = new AtomicBoolean();
  private volatile @Nullable String connectFailure;
  private volatile @Nullable ActiveHealthCheck healthCheck;
  private volatile boolean stopped;

  // These fields are guarded by the lock of ExternalEndpoints.
  private ExternalInstance instance;
  private Endpoint endpoint;

  ExternalEndpoint(
      ExternalInstance instance,
      ExternalSettings settings,
      @Nullable UpstreamTls tls,
      ExternalEnvironment environment,
      Runnable changeListener) {
    this.instance = instance;
    this.settings = settings;
    this.environment = environment;
    this.changeListener = changeListener;
    this.httpSettings =
        upstreamSettings(
            instance,
            settings,
            settings.http2() ? HttpProtocol.HTTP_2 : HttpProtocol.NEGOTIATE,
            tls);
    this.http =
        environment
            .transport()
            .upstream(
                httpSettings, proxies(settings, false), failure -> onConnectResult(failure, false));
    this.grpc =
        environment
            .transport()
            .upstream(
                upstreamSettings(instance, settings, HttpProtocol.HTTP_2, tls),
                proxies(settings, false),
                failure -> onConnectResult(failure, true));
    this.webSockets =
        environment
            .transport()
            .upstream(
                upstreamSettings(instance, settings, HttpProtocol.HTTP_1, tls),
                proxies(settings, true),
                failure -> onConnectResult(failure, false));
    this.endpoint =
        new Endpoint(
            new EndpointId(instance.address().toString(), 0, 0),
            info(instance, EndpointState.READY, ""),
            new NodeHealth(),
            new ExternalLink(
                http,
                grpc,
                webSockets,
                environment.loops(),
                environment.timers(),
                environment.callbacks(),
                () -> connectFailure == null));
  }

  private static ProxySelection proxies(ExternalSettings settings, boolean alwaysTunnel) {
    return new ProxySelection(
        ProxySelector::getDefault, settings.secure() ? "https" : "http", alwaysTunnel);
  }

  private static UpstreamSettings upstreamSettings(
      ExternalInstance instance,
      ExternalSettings settings,
      HttpProtocol protocol,
      @Nullable UpstreamTls tls) {
    return new UpstreamSettings(
        instance.address().host(),
        instance.address().port(),
        protocol,
        tls,
        settings.hostName().orElse(instance.hostName()),
        settings.connectTimeout(),
        Math.max(MIN_CONNECTION_LIMIT, settings.maxInFlight()));
  }

  void startHealthChecks(Supplier<ServicePolicy.Health> schedule) {
    HealthProbe probe = HealthProbe.of(settings.healthCheck(), http, grpc, this::newTcpUpstream);
    if (probe != null) {
      String name = httpSettings.address() + " of " + settings.service();
      ActiveHealthCheck check =
          new ActiveHealthCheck(name, probe, schedule, environment.timers(), changeListener);
      healthCheck = check;
      check.start();
    }
  }

  private Upstream newTcpUpstream() {
    return environment
        .transport()
        .upstream(
            new UpstreamSettings(
                httpSettings.host(),
                httpSettings.port(),
                HttpProtocol.HTTP_1,
                null,
                httpSettings.serverName(),
                settings.connectTimeout(),
                1),
            proxies(settings, true),
            failure -> {});
  }

  void setInstance(ExternalInstance discovered) {
    instance = discovered;
  }

  /** Returns the instance's tier if this endpoint is ready, and the maximum value otherwise. */
  int readyTier() {
    return currentInfo().state() == EndpointState.READY ? instance.tier() : Integer.MAX_VALUE;
  }

  /**
   * Returns the router's endpoint with the current state.
   *
   * @param activeTier the lowest tier that has a ready endpoint
   */
  Endpoint refresh(int activeTier) {
    Endpoint.EndpointInfo info = currentInfo();
    boolean standby = info.state() == EndpointState.READY && instance.tier() > activeTier;
    endpoint = endpoint.with(standby ? info(instance, EndpointState.SERVING, "standby") : info);
    return endpoint;
  }

  private Endpoint.EndpointInfo currentInfo() {
    ActiveHealthCheck check = healthCheck;
    String unhealthy = check == null ? null : check.failure();
    String unreachable = connectFailure;
    if (instance.state() == ExternalInstance.State.NOT_READY) {
      return info(instance, EndpointState.UNAVAILABLE, "not ready");
    } else if (unhealthy != null) {
      return info(instance, EndpointState.UNAVAILABLE, "unhealthy: " + unhealthy);
    } else if (unreachable != null) {
      return info(instance, EndpointState.SERVING, "unreachable: " + unreachable);
    } else if (instance.state() == ExternalInstance.State.TERMINATING) {
      return info(instance, EndpointState.SERVING, "draining");
    } else if (instance.state() == ExternalInstance.State.DEGRADED) {
      return info(instance, EndpointState.SERVING, "a health check reports a warning");
    } else if (check != null && check.isPending()) {
      return info(instance, EndpointState.SERVING, "no health check has passed yet");
    } else if (instance.weight() == 0) {
      return info(instance, EndpointState.SERVING, "weight is 0");
    }
    return info(instance, EndpointState.READY, "");
  }

  private static Endpoint.EndpointInfo info(
      ExternalInstance instance, EndpointState state, String reason) {
    return new Endpoint.EndpointInfo(
        instance.address().toString(),
        state,
        reason,
        false,
        instance.zone(),
        instance.version(),
        instance.labels(),
        instance.weight());
  }

  private void onConnectResult(@Nullable UpstreamFailure failure, boolean isGrpc) {
    if (stopped || (failure == null) == (connectFailure == null)) {
      return;
    }
    connectFailure = failure == null ? null : String.valueOf(failure.getMessage());
    changeListener.run();
    if (failure == null) {
      LOG.info("Reconnected to endpoint {} of {}", httpSettings.address(), settings.service());
    } else {
      LOG.warn(
          "Endpoint {} of {} is unreachable: {}",
          httpSettings.address(),
          settings.service(),
          failure.getMessage());
      if (reconnecting.compareAndSet(false, true)) {
        environment.timers().schedule(RECONNECT_INTERVAL, () -> reconnect(isGrpc));
      }
    }
  }

  /** Connects in the background until it succeeds, so that no call has to probe the address. */
  private void reconnect(boolean isGrpc) {
    reconnecting.set(false);
    if (stopped || connectFailure == null || !reconnecting.compareAndSet(false, true)) {
      return;
    }
    var unused =
        (isGrpc ? grpc : http)
            .connect()
            .whenComplete(
                (connected, failure) -> {
                  if (failure == null) {
                    // The pool may have had an open connection, in which case no result is
                    // reported.
                    onConnectResult(null, isGrpc);
                  }
                  environment.timers().schedule(RECONNECT_INTERVAL, () -> reconnect(isGrpc));
                });
  }

  void stopMonitoring() {
    stopped = true;
    ActiveHealthCheck check = healthCheck;
    if (check != null) {
      check.stop();
    }
  }

  /** Closes the connections as soon as their requests have completed. */
  void close() {
    stopMonitoring();
    http.close();
    grpc.close();
    webSockets.close();
  }
}
