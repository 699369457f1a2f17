package io.actormesh.membership.lease;

import io.actormesh.membership.formation.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;

/** A test of whether a node's cluster port refuses connections, which suggests a dead process. */
public final class PortProbe {

  private static final int TIMEOUT_MILLIS = 1_000;

  private PortProbe() {}

  /** Returns whether {@code host:port} refuses a connection. Blocks for up to one second. */
  public static boolean isRefused(String hostPort) {
    HostPort address = HostPort.parse("member address", hostPort);
    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
      return false;
    } catch (IOException e) {
      return e instanceof ConnectException;
    }
  }
}
