package io.actormesh.runtime.external.http;

/** The HTTP version that is used to call an upstream. */
public enum HttpProtocol {
  /** HTTP/1.1, with a pool of keep-alive connections. */
  HTTP_1,
  /** HTTP/2 only: prior knowledge over cleartext, and ALPN {@code h2} over TLS. */
  HTTP_2,
  /** HTTP/2 if the server selects it with ALPN, and HTTP/1.1 otherwise or over cleartext. */
  NEGOTIATE
}
