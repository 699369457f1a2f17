package io.actormesh.runtime.external;

import io.netty.handler.codec.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The response of an external service. Immutable. */
public final class ExternalReply {

  private final int status;
  private final HttpHeaders headers;
  private final byte[] body;

  ExternalReply(int status, HttpHeaders headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  /** Returns the HTTP status code, such as 200 or 404. */
  public int status() {
    return status;
  }

  /** Returns the first value of a header. The name is case-insensitive. */
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  /** Returns a copy of the body. */
  public byte[] bytes() {
    return body.clone();
  }

  /** Returns the body decoded as UTF-8. */
  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return "ExternalReply[status=" + status + ", " + body.length + " bytes]";
  }
}
