package io.actormesh.runtime.remote;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointState;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.external.http.Exchange;
import io.actormesh.runtime.external.http.HttpProtocol;
import io.actormesh.runtime.external.http.ResponseHandler;
import io.actormesh.runtime.external.http.Upstream;
import io.actormesh.runtime.external.http.UpstreamFailure;
import io.actormesh.runtime.external.http.UpstreamRequest;
import io.actormesh.runtime.external.http.UpstreamResponse;
import io.actormesh.runtime.external.http.UpstreamSettings;
import io.actormesh.runtime.external.http.UpstreamTls;
import io.actormesh.runtime.link.Link;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.util.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to one ingress address of another cluster, and their health check. The checks
 * rotate through the event loops, which keeps each loop's connection open. Thread-safe.
 */
final class RemoteIngress {

  private static final Logger LOG = LoggerFactory.getLogger(RemoteIngress.class);

  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration DOWN_INTERVAL = Duration.ofMillis(500);
  private static final Duration SILENT_AFTER = Duration.ofMillis(750);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /**
   * Connections are replaced at this age, so that they pick up new certificates and DNS records.
   */
  private static final Duration MAX_AGE = Duration.ofMinutes(10);

  private static final UpstreamRequest CHECK =
      new UpstreamRequest(
          "GET",
          ClusterProtocol.HEALTH_PATH,
          EmptyHttpHeaders.INSTANCE,
          ByteString.emptyByteString(),
          null,
          true,
          1 << 20);

  private final String cluster;
  private final UpstreamSettings settings;
  private final RemoteEnvironment environment;
  private final Runnable onChange;
  private final RemoteLink link;
  private volatile Upstream upstream;
  private volatile IngressStatus status = IngressStatus.CONNECTING;
  private volatile boolean closed;

  // Only one check is in flight at a time, so these fields have one writer at a time.
  private long openedNanos;
  private int nextLoop;
  private boolean lastCheckFailed;

  RemoteIngress(
      RemoteClusterSettings cluster,
      HostPort address,
      UpstreamTls tls,
      RemoteEnvironment environment,
      Runnable onChange) {
    this.cluster = cluster.name();
    this.settings =
        new UpstreamSettings(
            address.host(),
            address.port(),
            HttpProtocol.HTTP_2,
            tls,
            cluster.serverName().orElse(address.host()),
            TIMEOUT,
            64);
    this.environment = environment;
    this.onChange = onChange;
    this.link = new RemoteLink(this, environment);
    this.upstream = environment.transport().upstream(settings);
    this.openedNanos = environment.ticker().nowNanos();
  }

  EndpointId id() {
    return EndpointId.ofRemoteCluster(cluster, settings.address());
  }

  /** Returns the name of the endpoint in metrics and messages. */
  String label() {
    return cluster + "/" + settings.address();
  }

  Link link() {
    return link;
  }

  Upstream upstream() {
    return upstream;
  }

  IngressStatus status() {
    return status;
  }

  void start() {
    scheduleCheck(Duration.ZERO);
  }

  void close() {
    closed = true;
    upstream.close();
  }

  /** Excludes the ingress until the next successful check, because a call could not connect. */
  void onConnectFailure(UpstreamFailure failure) {
    update(IngressStatus.down(String.valueOf(failure.getMessage())));
  }

  private synchronized void update(IngressStatus next) {
    IngressStatus previous = status;
    if (closed || next.equals(previous)) {
      return;
    }
    status = next;
    onChange.run();
    if (next.state() == EndpointState.UNAVAILABLE && previous.state() != next.state()) {
      LOG.warn(
          "Ingress {} of remote cluster {} is unavailable: {}",
          settings.address(),
          cluster,
          next.why());
    } else if (next.state() == EndpointState.READY
        && previous.state() == EndpointState.UNAVAILABLE) {
      LOG.info("Ingress {} of remote cluster {} is available", settings.address(), cluster);
    }
  }

  private void scheduleCheck(Duration delay) {
    List<EventLoop> loops = environment.loops().all();
    nextLoop = (nextLoop + 1) % loops.size();
    EventLoop loop = loops.get(nextLoop);
    try {
      var unused =
          loop.schedule(() -> new Check().send(loop), delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException stopped) {
      close();
    }
  }

  /**
   * Sends new calls over new connections. The old connections close when their calls have ended.
   */
  private void reconnect() {
    Upstream previous = upstream;
    upstream = environment.transport().upstream(settings);
    openedNanos = environment.ticker().nowNanos();
    previous.close();
    if (closed) {
      close();
    }
  }

  /** One health check. Runs on one event loop. */
  private final class Check implements ResponseHandler {

    private final List<Future<?>> timers = new ArrayList<>(2);
    private boolean done;

    void send(EventLoop loop) {
      if (closed) {
        return;
      }
      Exchange exchange = upstream.send(CHECK, this);
      if (!done) {
        timers.add(
            loop.schedule(
                () -> update(status.silent()), SILENT_AFTER.toNanos(), TimeUnit.NANOSECONDS));
        timers.add(loop.schedule(exchange::cancel, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
      }
    }

    @Override
    public void onResponse(UpstreamResponse response) {
      finish();
      if (response.status() == 200 && response.headers().contains(ClusterProtocol.VERSION_HEADER)) {
        lastCheckFailed = false;
        update(IngressStatus.up(ExportState.parse(response.body().utf8String())));
        if (environment.ticker().nowNanos() - openedNanos > MAX_AGE.toNanos()) {
          reconnect();
        }
        scheduleCheck(INTERVAL);
        return;
      }
      // A rejected certificate is not retried quickly, because each check costs a TLS handshake.
      fail(
          response.status() == 404
              ? "the ingress exports no services (see actormesh.remote-clusters in that cluster)"
              : RemoteProblems.read(response).message(),
          TIMEOUT);
    }

    @Override
    public void onFailure(UpstreamFailure failure) {
      finish();
      if (failure.kind() == UpstreamFailure.Kind.CANCELLED) {
        fail("no response to the health check within " + TIMEOUT.toSeconds() + " s", DOWN_INTERVAL);
        link.failCallsInFlight(label() + " has not responded for " + TIMEOUT.toSeconds() + " s");
      } else if (failure.kind() == UpstreamFailure.Kind.CONNECT || lastCheckFailed) {
        fail(String.valueOf(failure.getMessage()), DOWN_INTERVAL);
      } else {
        // The address may be a load balancer that has other ingresses, so a new connection decides.
        lastCheckFailed = true;
        scheduleCheck(Duration.ZERO);
      }
    }

    private void fail(String why, Duration retryDelay) {
      lastCheckFailed = true;
      update(IngressStatus.down(why));
      reconnect();
      scheduleCheck(retryDelay);
    }

    private void finish() {
      done = true;
      timers.forEach(timer -> timer.cancel(false));
    }
  }
}
