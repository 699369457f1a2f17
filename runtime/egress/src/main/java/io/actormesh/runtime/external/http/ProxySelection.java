package io.actormesh.runtime.external.http;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rule that selects the HTTP proxy for each new connection of an upstream. As in the JDK's HTTP
 * client, only the selector's first result is used, and only if it is an HTTP proxy.
 *
 * @param selector supplies the selector, or null for direct connections. It is called on an event
 *     loop, so neither it nor the selector may block
 * @param scheme the URI scheme that is passed to the selector
 * @param alwaysTunnel whether cleartext HTTP/1.1 also uses a tunnel. A TCP health check needs one,
 *     because it would otherwise test only the proxy
 */
public record ProxySelection(
    Supplier<@Nullable ProxySelector> selector, String scheme, boolean alwaysTunnel) {

  /** The rule that never uses a proxy. */
  public static final ProxySelection DIRECT = new ProxySelection(() -> null, "http", false);

  /** Returns the proxy for a new connection, or null if the connection is direct. */
  @Nullable HttpProxy select(UpstreamSettings settings) {
    ProxySelector current = selector.get();
    if (current == null) {
      return null;
    }
    // The rules of selectors and proxies for HTTPS match host names, not resolved addresses.
    String host = scheme.equals("https") ? settings.serverName() : settings.host();
    String target = NetUtil.toSocketAddressString(host, settings.port());
    URI uri;
    try {
      // java.net.URI does not allow underscores in host names, although DNS does.
      uri = new URI(scheme + "://" + target.replace('_', '-') + '/');
      uri = uri.parseServerAuthority();
    } catch (URISyntaxException e) {
      // A selector cannot be queried for a host that has no URI.
      return null;
    }
    List<Proxy> proxies = current.select(uri);
    if (proxies.isEmpty()
        || proxies.get(0).type() != Proxy.Type.HTTP
        || !(proxies.get(0).address() instanceof InetSocketAddress address)) {
      return null;
    }
    return new HttpProxy(
        address.getHostString(),
        address.getPort(),
        InetSocketAddress.createUnresolved(host, settings.port()),
        alwaysTunnel || settings.tls() != null || settings.protocol() == HttpProtocol.HTTP_2);
  }
}
