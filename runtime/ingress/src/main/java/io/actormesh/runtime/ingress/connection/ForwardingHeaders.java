package io.actormesh.runtime.ingress.connection;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.config.IngressSecurity.ForwardedHeader;
import io.netty.util.NetUtil;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Determines the sender of a request, and replaces its forwarding headers with the verified values
 * before anything else reads them. Only the configured header is trusted, because a proxy passes
 * the others through as the client wrote them. Immutable.
 */
public final class ForwardingHeaders {

  private static final String PREFIX = "x-forwarded-";
  private static final String FOR = "X-Forwarded-For";
  private static final String HOST = "X-Forwarded-Host";
  private static final String PROTO = "X-Forwarded-Proto";

  private final ClientAddresses proxies;
  private final ForwardedHeader trustedHeader;
  private final boolean secured;

  public ForwardingHeaders(IngressSecurity security) {
    this.proxies = new ClientAddresses(security.trustedProxies());
    this.trustedHeader = security.forwardedHeader();
    this.secured = security.secured();
  }

  /** Returns whether a header shows that a proxy has forwarded the request. */
  public static boolean indicatesProxy(String lowercaseName) {
    return describesClient(lowercaseName) || lowercaseName.equals("via");
  }

  private static boolean describesClient(String lowercaseName) {
    return switch (lowercaseName) {
      case "forwarded", "x-real-ip", "remote-address" -> true;
      default -> lowercaseName.startsWith(PREFIX);
    };
  }

  /** Returns the sender of a request, together with the request that all routes must use. */
  public RequestSource verify(HttpRequest request) {
    RequestSource inherited = request.getAttribute(RequestSource.KEY).orElse(null);
    if (inherited != null) {
      return new RequestSource(
          request, inherited.address(), inherited.local(), inherited.untrustedProxy());
    }
    InetAddress peer =
        request
            .getAttribute(AttributeKeys.remoteAddress)
            .flatMap(RemoteAddress::getAddress)
            .orElse(null);
    if (!isProxied(request)) {
      return new RequestSource(
          request, peer, !secured && peer != null && peer.isLoopbackAddress(), null);
    }
    List<HttpHeader> kept = new ArrayList<>();
    List<HttpHeader> claims = new ArrayList<>(4);
    for (HttpHeader header : request.getHeaders()) {
      (describesClient(header.lowercaseName()) ? claims : kept).add(header);
    }
    if (peer == null || !proxies.isTrusted(peer)) {
      boolean reportsClient = has(claims, "x-forwarded-for") || has(claims, "forwarded");
      return new RequestSource(request.withHeaders(kept), peer, false, reportsClient ? peer : null);
    }
    InetAddress client =
        trustedHeader == ForwardedHeader.FORWARDED
            ? addFromForwarded(peer, claims, kept)
            : addFromXForwarded(peer, claims, kept);
    String address = NetUtil.toAddressString(client);
    kept.add(RawHeader.create(FOR, address));
    if (has(claims, "x-real-ip")) {
      kept.add(RawHeader.create("X-Real-IP", address));
    }
    return new RequestSource(request.withHeaders(kept), client, false, null);
  }

  private static boolean isProxied(HttpRequest request) {
    for (HttpHeader header : request.getHeaders()) {
      if (indicatesProxy(header.lowercaseName())) {
        return true;
      }
    }
    return false;
  }

  /** Adds the verified {@code X-Forwarded-*} headers, and returns the client's address. */
  private InetAddress addFromXForwarded(
      InetAddress peer, List<HttpHeader> claims, List<HttpHeader> verified) {
    List<String> hops = new ArrayList<>(2);
    String host = "";
    String proto = "";
    for (HttpHeader header : claims) {
      switch (header.lowercaseName()) {
        case "x-forwarded-for" -> hops.addAll(List.of(header.value().split(",", -1)));
        case "x-forwarded-host" -> host = last(header.value());
        case "x-forwarded-proto" -> proto = last(header.value());
        default -> {
          if (header.lowercaseName().startsWith(PREFIX)) {
            verified.add(header);
          }
        }
      }
    }
    addUnlessEmpty(verified, HOST, host);
    addUnlessEmpty(verified, PROTO, proto);
    return proxies.nearestUntrusted(peer, hops).address();
  }

  /**
   * Adds the verified element of {@code Forwarded} in both notations, and returns the client's
   * address.
   */
  private InetAddress addFromForwarded(
      InetAddress peer, List<HttpHeader> claims, List<HttpHeader> verified) {
    List<ForwardedHop> hops = new ArrayList<>(2);
    for (HttpHeader header : claims) {
      if (header.is("forwarded")) {
        hops.addAll(ForwardedHop.parseForwarded(header.value()));
      }
    }
    ClientAddresses.Client client =
        proxies.nearestUntrusted(peer, hops.stream().map(ForwardedHop::node).toList());
    if (!hops.isEmpty()) {
      ForwardedHop hop = hops.get(client.hop());
      String address = NetUtil.toAddressString(client.address());
      String node = client.address() instanceof Inet6Address ? '[' + address + ']' : address;
      verified.add(
          RawHeader.create("Forwarded", new ForwardedHop(node, hop.host(), hop.proto()).format()));
      addUnlessEmpty(verified, HOST, hop.host());
      addUnlessEmpty(verified, PROTO, hop.proto());
    }
    return client.address();
  }

  /** Returns the last entry of a list, which is the only one that the nearest proxy has written. */
  private static String last(String list) {
    return list.substring(list.lastIndexOf(',') + 1).strip();
  }

  private static void addUnlessEmpty(List<HttpHeader> headers, String name, String value) {
    if (!value.isEmpty()) {
      headers.add(RawHeader.create(name, value));
    }
  }

  private static boolean has(List<HttpHeader> headers, String lowercaseName) {
    for (HttpHeader header : headers) {
      if (header.is(lowercaseName)) {
        return true;
      }
    }
    return false;
  }
}
