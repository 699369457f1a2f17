package io.actormesh.runtime.external.http;

import io.netty.util.NetUtil;

/**
 * The HTTP proxy of one connection.
 *
 * @param target the host and port that the proxy connects to
 * @param tunnel true if the connection uses CONNECT, false if it sends absolute-form requests
 */
record HttpProxy(String host, int port, String target, boolean tunnel) {

  /** Adds the address of this proxy to the description of a connection failure. */
  String describe(String problem) {
    return problem + " (HTTP proxy " + NetUtil.toSocketAddressString(host, port) + ')';
  }
}
