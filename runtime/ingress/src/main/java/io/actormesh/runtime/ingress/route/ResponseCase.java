package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The response that a route sends for one type of reply.
 *
 * @param type a member of the reply's union, {@link #EMPTY} or {@link #ANY}
 * @param body the shape that the body is written with, or empty if the response has no body
 */
public record ResponseCase(
    Class<?> type, int status, Optional<Shape> body, List<HeaderTemplate> headers) {

  /** The type of the case that applies to an empty reply. */
  public static final Class<?> EMPTY = Void.class;

  /** The type of the case that applies if the reply is not a union. It must be the last case. */
  static final Class<?> ANY = Object.class;

  /** Creates a case, and discards the body if the status does not allow one. */
  public ResponseCase {
    body = ResponseStatuses.allowsBody(status) ? body : Optional.empty();
    headers = List.copyOf(headers);
  }

  /** Returns the response of a route without options, for an operation with at most one reply. */
  public static ResponseCase of(Operation<?> operation) {
    Optional<Shape> body = operation.reply().filter(reply -> !(reply instanceof Shape.Nothing));
    int status = operation.oneWay() ? 202 : body.isEmpty() ? 204 : 200;
    return new ResponseCase(ANY, status, body, List.of());
  }

  ResponseCase withHeader(HeaderTemplate header) {
    List<HeaderTemplate> all = new ArrayList<>(headers);
    all.add(header);
    return new ResponseCase(type, status, body, all);
  }

  boolean hasHeader(String name) {
    return headers.stream().anyMatch(header -> header.name().equalsIgnoreCase(name));
  }
}
