package io.actormesh.runtime.external.http;

import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/**
 * The HTTP proxy of one connection.
 *
 * @param target the unresolved address that the proxy connects to
 * @param tunnel true if the connection uses CONNECT, false if it sends absolute-form requests
 */
record HttpProxy(String host, int port, InetSocketAddress target, boolean tunnel) {

  /** Adds the address of this proxy to the description of a connection failure. */
  String describe(String problem) {
    return problem + " (HTTP proxy " + NetUtil.toSocketAddressString(host, port) + ')';
  }
}
