package io.actormesh.runtime.ingress.connection;

import java.net.InetAddress;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * A request and its verified sender.
 *
 * @param request the request, whose forwarding headers contain only verified values
 * @param address the client's address, or null if the connection has no remote address
 * @param local whether the client is a direct loopback peer of a node that is not secured
 * @param untrustedProxy the connected peer if it reported a client's address but is not a trusted
 *     proxy; otherwise null
 */
public record RequestSource(
    HttpRequest request,
    @Nullable InetAddress address,
    boolean local,
    @Nullable InetAddress untrustedProxy) {

  /**
   * The attribute with which a request that the ingress sends to itself inherits its sender. Its
   * headers cannot show the sender, because the unverified ones have been removed.
   */
  public static final AttributeKey<RequestSource> KEY =
      AttributeKey.create("request-source", RequestSource.class);
}
