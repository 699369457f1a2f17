package io.actormesh.runtime.ingress.request;

import io.actormesh.runtime.call.TraceContext;
import io.actormesh.runtime.grpc.GrpcHeaders;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.jspecify.annotations.Nullable;

/**
 * The request headers that the ingress uses, parsed in a single pass.
 *
 * @param requestId the client's request ID if it is well-formed; otherwise a generated ID
 * @param trace the context of a new span in the client's trace, or in a new trace
 * @param parent the trace context that the client sent, or null if there is none
 * @param deadline the unvalidated {@code Mesh-Deadline} header
 * @param grpcTimeout the unvalidated {@code grpc-timeout} header
 * @param priority the unvalidated {@code Mesh-Priority} header
 * @param idempotencyKey the unvalidated {@code Idempotency-Key} header
 * @param encoding the {@code Content-Encoding} header
 * @param expectsContinue whether the client waits for {@code 100 Continue} before sending the body
 * @param http2 whether the request uses HTTP/2
 * @param webSocket whether the client requests an upgrade to WebSocket
 * @param explain whether the request has the header {@link #EXPLAIN}
 * @param baggageHeaders the headers that may contain baggage to propagate with the call
 * @param count the number of headers
 * @param bytes the total size of all header names and values, excluding entity headers such as
 *     {@code Content-Type}
 */
public record RequestHead(
    String requestId,
    TraceContext trace,
    @Nullable TraceContext parent,
    @Nullable String deadline,
    @Nullable String grpcTimeout,
    @Nullable String priority,
    @Nullable String idempotencyKey,
    @Nullable String encoding,
    boolean expectsContinue,
    boolean http2,
    boolean webSocket,
    boolean explain,
    List<HttpHeader> baggageHeaders,
    int count,
    int bytes) {

  /** The header that asks how the call would be routed, instead of making the call. */
  public static final String EXPLAIN = "X-Mesh-Explain";

  public static final String REQUEST_ID = "X-Request-Id";
  public static final String TRACE_PARENT = "traceparent";
  static final String TRACE_STATE = "tracestate";

  /** The value of {@link #idempotencyKey} if the header is repeated. No header can have it. */
  static final String REPEATED = "\n";

  private static final String HTTP_2 = "HTTP/2.0";
  private static final int MAX_REQUEST_ID = 128;
  private static final int MAX_TRACE_STATE = 512;

  /**
   * Parses the headers of a request.
   *
   * @param propagatedNames the lowercase names of the headers to propagate with the call
   */
  public static RequestHead read(
      HttpRequest request, RandomGenerator random, PropagatedNames propagatedNames) {
    Parser parser = new Parser(propagatedNames);
    for (HttpHeader header : request.getHeaders()) {
      parser.accept(header);
    }
    return parser.build(request.protocol().value().equals(HTTP_2), random);
  }

  public static String newId(RandomGenerator random) {
    return HexFormat.of().toHexDigits(random.nextLong());
  }

  /**
   * Accumulates header values during parsing. If a single-valued header is repeated, the last value
   * wins.
   */
  private static final class Parser {
    private @Nullable String requestId;
    private @Nullable String traceParent;
    private String traceState = "";
    private @Nullable String deadline;
    private @Nullable String grpcTimeout;
    private @Nullable String priority;
    private @Nullable String idempotencyKey;
    private @Nullable String encoding;
    private boolean expectsContinue;
    private boolean webSocket;
    private boolean explain;
    private final PropagatedNames propagatedNames;
    private List<HttpHeader> baggageHeaders = List.of();
    private int count;
    private int bytes;

    Parser(PropagatedNames propagatedNames) {
      this.propagatedNames = propagatedNames;
    }

    void accept(HttpHeader header) {
      count++;
      bytes += header.name().length() + header.value().length();
      if (!propagatedNames.isEmpty() && BaggageHeaders.isRelevant(header, propagatedNames)) {
        addBaggageHeader(header);
      }
      switch (header.lowercaseName()) {
        case "x-request-id" -> requestId = header.value();
        case TRACE_PARENT -> traceParent = header.value();
        case TRACE_STATE ->
            traceState = traceState.isEmpty() ? header.value() : traceState + "," + header.value();
        case "mesh-deadline" -> deadline = header.value();
        case GrpcHeaders.TIMEOUT -> grpcTimeout = header.value();
        case "mesh-priority" -> priority = header.value();
        case "idempotency-key" ->
            idempotencyKey = idempotencyKey == null ? header.value() : REPEATED;
        case "content-encoding" -> encoding = header.value();
        case "upgrade" -> webSocket = header.value().equalsIgnoreCase("websocket");
        case "expect" -> expectsContinue = true;
        case "x-mesh-explain" -> explain = true;
        default -> {
          // The ingress ignores all other headers.
        }
      }
    }

    private void addBaggageHeader(HttpHeader header) {
      if (baggageHeaders.isEmpty()) {
        baggageHeaders = new ArrayList<>(4);
      }
      baggageHeaders.add(header);
    }

    RequestHead build(boolean http2, RandomGenerator random) {
      TraceContext parent = parent();
      return new RequestHead(
          requestId != null && isWellFormed(requestId) ? requestId : newId(random),
          parent == null ? TraceContext.root(random) : parent.child(random),
          parent,
          deadline,
          grpcTimeout,
          priority,
          idempotencyKey,
          encoding,
          expectsContinue,
          http2,
          webSocket,
          explain,
          baggageHeaders,
          count,
          bytes);
    }

    private @Nullable TraceContext parent() {
      if (traceParent == null) {
        return null;
      }
      String state = traceState.length() <= MAX_TRACE_STATE ? traceState : "";
      return TraceContext.parse(traceParent, state).orElse(null);
    }

    private static boolean isWellFormed(String id) {
      for (int i = 0; i < id.length(); i++) {
        char c = id.charAt(i);
        // Allow only visible ASCII characters that cannot be used for injection into log lines,
        // quoted strings or HTML.
        if (c <= ' ' || c >= 127 || c == '"' || c == '\\' || c == '<' || c == '>') {
          return false;
        }
      }
      return !id.isEmpty() && id.length() <= MAX_REQUEST_ID;
    }
  }
}
