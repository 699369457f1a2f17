package io.actormesh.runtime.tracing;

import io.opentelemetry.api.common.AttributeKey;

/**
 * The attribute keys of spans. Keys without the {@code mesh.} prefix follow the OpenTelemetry
 * semantic conventions.
 *
 * <p>The request span has the HTTP attributes. Call, attempt and serve spans have {@code
 * rpc.system} with the value {@code actormesh}, {@code rpc.service} and {@code rpc.method}. The
 * request and attempt spans of a gRPC call have the system {@code grpc}, its own names and its
 * status code. An attempt at an external service has the server's address and port and, for HTTP,
 * the URL.
 */
public final class SpanAttributes {

  /** The failure's code, such as {@code MESH-DEADLINE}. */
  public static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

  public static final AttributeKey<String> METHOD = AttributeKey.stringKey("http.request.method");
  public static final AttributeKey<String> ROUTE = AttributeKey.stringKey("http.route");
  public static final AttributeKey<Long> STATUS = AttributeKey.longKey("http.response.status_code");
  public static final AttributeKey<String> PATH = AttributeKey.stringKey("url.path");
  public static final AttributeKey<String> SCHEME = AttributeKey.stringKey("url.scheme");
  public static final AttributeKey<String> PROTOCOL =
      AttributeKey.stringKey("network.protocol.version");
  public static final AttributeKey<String> USER_AGENT =
      AttributeKey.stringKey("user_agent.original");
  public static final AttributeKey<String> CLIENT = AttributeKey.stringKey("client.address");

  public static final AttributeKey<String> RPC_SYSTEM = AttributeKey.stringKey("rpc.system");
  public static final AttributeKey<String> SERVICE = AttributeKey.stringKey("rpc.service");
  public static final AttributeKey<String> OPERATION = AttributeKey.stringKey("rpc.method");

  public static final AttributeKey<Long> GRPC_STATUS = AttributeKey.longKey("rpc.grpc.status_code");
  public static final AttributeKey<String> SERVER_ADDRESS =
      AttributeKey.stringKey("server.address");
  public static final AttributeKey<Long> SERVER_PORT = AttributeKey.longKey("server.port");

  /**
   * The URL of a request to an external service. It omits the query, which can contain credentials.
   */
  public static final AttributeKey<String> URL = AttributeKey.stringKey("url.full");

  /** The node that created the span. */
  public static final AttributeKey<String> NODE = AttributeKey.stringKey("mesh.node");

  /**
   * The caller: a service, a node, or {@code ingress@node}. On a request span, it is the client's
   * authenticated identity.
   */
  public static final AttributeKey<String> CALLER = AttributeKey.stringKey("mesh.caller");

  /**
   * The priority of the call: {@code critical}, {@code high}, {@code normal} or {@code sheddable}.
   */
  public static final AttributeKey<String> PRIORITY = AttributeKey.stringKey("mesh.priority");

  /** The endpoint that an attempt was sent to. */
  public static final AttributeKey<String> ENDPOINT = AttributeKey.stringKey("mesh.endpoint");

  /** The attempt number, starting at 1. */
  public static final AttributeKey<Long> ATTEMPT = AttributeKey.longKey("mesh.attempt");

  /** The total number of attempts of a call. */
  public static final AttributeKey<Long> ATTEMPTS = AttributeKey.longKey("mesh.attempts");

  /** Whether an attempt is a hedge. */
  public static final AttributeKey<Boolean> HEDGE = AttributeKey.booleanKey("mesh.hedge");

  /** Whether an attempt was dropped before it started, because another attempt replied first. */
  public static final AttributeKey<Boolean> HEDGE_CANCELED =
      AttributeKey.booleanKey("mesh.hedge_canceled");

  /** Whether the first reply to a hedged call came from a hedge. */
  public static final AttributeKey<Boolean> HEDGE_WON = AttributeKey.booleanKey("mesh.hedge_won");

  /** The reason why a hedge was not sent when the hedge delay elapsed. */
  public static final AttributeKey<String> HEDGE_SKIPPED =
      AttributeKey.stringKey("mesh.hedge_skipped");

  /** The index of the serving instance among the service's instances on that node. */
  public static final AttributeKey<Long> INSTANCE = AttributeKey.longKey("mesh.instance");

  /** How long the call was queued before it started, in microseconds. */
  public static final AttributeKey<Long> QUEUED = AttributeKey.longKey("mesh.queued_us");

  /** How long the serving node processed the call, in microseconds. */
  public static final AttributeKey<Long> SERVED = AttributeKey.longKey("mesh.served_us");

  /** Whether the failed call had started: {@code no}, {@code maybe} or {@code yes}. */
  public static final AttributeKey<String> STARTED = AttributeKey.stringKey("mesh.started");

  /** The value of the {@code X-Request-Id} header. */
  public static final AttributeKey<String> REQUEST_ID = AttributeKey.stringKey("mesh.request_id");

  /** The outcome of a stream, such as {@code completed}, {@code failed} or {@code cancelled}. */
  public static final AttributeKey<String> STREAM_END = AttributeKey.stringKey("mesh.stream.end");

  /** The number of stream elements sent to the client. */
  public static final AttributeKey<Long> ELEMENTS_OUT =
      AttributeKey.longKey("mesh.stream.elements_out");

  /** The number of stream elements received from the client. */
  public static final AttributeKey<Long> ELEMENTS_IN =
      AttributeKey.longKey("mesh.stream.elements_in");

  private SpanAttributes() {}
}
