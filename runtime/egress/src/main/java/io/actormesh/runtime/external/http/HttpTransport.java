package io.actormesh.runtime.external.http;

import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.link.LinkLoops;
import java.util.concurrent.Executor;

/** The factory of a node's upstreams. Their connections are closed with the event loops. */
public final class HttpTransport {

  private final LinkLoops loops;
  private final Ticker ticker;
  private final Executor resolver;

  /**
   * Creates a transport.
   *
   * @param resolver the executor for blocking host name lookups
   */
  public HttpTransport(LinkLoops loops, Ticker ticker, Executor resolver) {
    this.loops = loops;
    this.ticker = ticker;
    this.resolver = resolver;
  }

  /** Creates a client for one address. No connection is opened yet. */
  public Upstream upstream(UpstreamSettings settings) {
    return upstream(settings, failure -> {});
  }

  /** Creates a client for one address that reports the result of each connection attempt. */
  public Upstream upstream(UpstreamSettings settings, Upstream.ConnectListener listener) {
    return upstream(settings, ProxySelection.DIRECT, listener);
  }

  /** Creates a client for one address that may connect through an HTTP proxy. */
  public Upstream upstream(
      UpstreamSettings settings, ProxySelection proxies, Upstream.ConnectListener listener) {
    return new PooledUpstream(settings, proxies, loops, ticker, resolver, listener);
  }
}
