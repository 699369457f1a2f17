package io.actormesh.runtime.failure;

import static io.actormesh.runtime.failure.Started.MAYBE;
import static io.actormesh.runtime.failure.Started.NO;
import static io.actormesh.runtime.failure.Started.YES;

/**
 * The error codes of failed calls and HTTP requests. Codes are stable: the meaning of a released
 * code never changes. The Javadoc of a constant adds the common causes to its {@link #meaning()}.
 * {@code docs/reference/errors.md} is generated from both.
 */
public enum FailureCode {
  /**
   * All instances are draining, restarting or unreachable, or the calling node has not received the
   * registry yet. Calls first wait for a known endpoint. See {@code
   * docs/how-to/retries.md#bulkheads-and-failing-fast}.
   */
  NO_ROUTE(
      "MESH-NO-ROUTE",
      503,
      NO,
      "The service has no available endpoints.",
      "Check /mesh/v1/services/{service} to see why endpoints are excluded, or start a node that"
          + " hosts the service. For an external service, see the error detail for the cause."),
  /**
   * An admin request names a service that is not deployed. A call to such a service fails with
   * {@code MESH-NO-ROUTE}.
   */
  UNKNOWN_SERVICE(
      "MESH-UNKNOWN-SERVICE",
      404,
      NO,
      "Unknown service.",
      "Check the service name; /mesh/v1/services lists all known services."),
  /**
   * An admin request misspells the name, or names a node that has left. Status 409 means that
   * several nodes have the same {@code MESH_NODE}.
   */
  UNKNOWN_NODE(
      "MESH-UNKNOWN-NODE",
      404,
      NO,
      "The node name is unknown or ambiguous.",
      "Check the node name, or use the node's address; /mesh/v1/nodes lists both."),
  /** Two operators or pipelines changed the policy concurrently. */
  POLICY_CONFLICT(
      "MESH-POLICY-CONFLICT",
      412,
      NO,
      "The policy has been modified since it was read.",
      "Read the policy again and reapply your change to the current version."),
  /**
   * A node without a majority rejects policy changes and calls to singletons, keyed services and
   * topics. One-way messages to an {@code ActorRef} stay buffered until their deadline. A policy
   * change also fails while the policy writer's node has crashed and has not been removed.
   */
  NO_MAJORITY(
      "MESH-NO-MAJORITY",
      503,
      NO,
      "A majority of the nodes, or the database that is their arbiter, is unreachable.",
      "Send the request to a node on the majority side, or retry when the cluster has recovered;"
          + " meshctl check lists the missing nodes, and an unreachable arbiter."
          + " Stateless services are not affected."),
  UNKNOWN_OPERATION(
      "MESH-UNKNOWN-OPERATION",
      404,
      NO,
      "Unknown operation.",
      "Check the operation name; the serving node may be running an older version of the"
          + " contract."),
  /** A type differs, or a request sets a new or removed field during a rolling update. */
  INCOMPATIBLE(
      "MESH-INCOMPATIBLE",
      502,
      NO,
      "The caller and the server have incompatible versions of the operation, or no available server"
          + " knows a value of the request.",
      "Deploy a new field to the servers before callers set it, and do not change the type of an"
          + " existing field."),
  /** A burst exceeds the service's capacity, or the service has slowed down. */
  CALLER_LIMIT(
      "MESH-CALLER-LIMIT",
      503,
      NO,
      "Too many calls to the service are in flight.",
      "Reduce the number of concurrent calls, or raise the limit named in the error message."),
  /** A client calls in a tight loop, or large replies exceed {@code throttle.byte-rate}. */
  RATE_LIMIT(
      "MESH-RATE-LIMIT",
      429,
      NO,
      "Rate limit exceeded.",
      "Reduce the request rate and retry after the suggested delay, or raise the limit named in"
          + " the error message."),
  /** Calls arrive faster than the instances process them. */
  QUEUE_FULL(
      "MESH-QUEUE-FULL",
      503,
      NO,
      "The queues of all attempted endpoints are full.",
      "Retry after the suggested delay. Add instances to a stateless service, spread an entity's calls over more keys, or raise the limit if longer waits are acceptable."),
  /** The load has risen, or a handler or a dependency has slowed down. */
  OVERLOADED(
      "MESH-OVERLOADED",
      503,
      NO,
      "The service is overloaded and is shedding load.",
      "Retry after the suggested delay. If a stateless actor blocks, write its handlers as functions (ServiceClients.handlers), or, if it may be copied, raise its instances and restart. Otherwise add nodes to a stateless or keyed service, or give important calls a higher priority."),
  /** One node sends more than its share of calls or bytes. */
  NO_CREDIT(
      "MESH-NO-CREDIT",
      503,
      NO,
      "The connection to the serving node has run out of flow control credit.",
      "Retry after the suggested delay; the serving node has reached its limit of calls or bytes"
          + " in flight."),
  /**
   * The service replied with {@code StatusReply.error}. An outage that it passes on is {@code
   * MESH-SERVICE-FAILED} instead.
   */
  REJECTED(
      "MESH-REJECTED",
      422,
      YES,
      "The service rejected the request with an application error.",
      "See the error message for the reason why the service rejected the request."),
  /**
   * The service has a bug, or passed on the failure of a nested call. The status is 503 if that
   * call met an outage, and 504 if it timed out. See {@code
   * docs/how-to/services.md#replies-from-futures}.
   */
  SERVICE_FAILED(
      "MESH-SERVICE-FAILED",
      500,
      YES,
      "The service failed while processing the call.",
      "Check the serving node's log for the exception. An actor that has stopped is replaced automatically."),
  /** The actor stopped itself or was stopped externally. */
  SERVICE_STOPPED(
      "MESH-SERVICE-STOPPED",
      500,
      YES,
      "The service instance stopped before it replied.",
      "Reply before returning Behaviors.stopped(). The instance is replaced automatically."),
  UNHANDLED(
      "MESH-UNHANDLED",
      501,
      YES,
      "The service does not handle the operation in its current state.",
      "Handle the message in the service's behavior instead of returning Behaviors.unhandled()."),
  /**
   * The node crashed or became unreachable. If the call had not been sent, {@code started} is
   * {@code no}.
   */
  ENDPOINT_LOST(
      "MESH-ENDPOINT-LOST",
      502,
      MAYBE,
      "The serving node was lost while the call was in flight.",
      "Check whether the call took effect before retrying it, or declare the operation"
          + " idempotent."),
  /**
   * The queue is long, or the handler is slow or never replies. The message names a nested call
   * that failed or was still in flight.
   */
  DEADLINE(
      "MESH-DEADLINE",
      504,
      MAYBE,
      "Deadline exceeded.",
      "Check the phase to see where the call spent its time: DeadlineExceeded.phase() returns it, and meshctl failures shows it."),
  /** The future that {@code ask} returned was canceled. */
  CANCELLED(
      "MESH-CANCELLED", 499, MAYBE, "The caller canceled the call.", "No action is required."),
  /** The request contains, for example, a reference cycle or a class outside the contracts. */
  NOT_SERIALIZABLE(
      "MESH-NOT-SERIALIZABLE",
      500,
      NO,
      "Failed to serialize the request.",
      "Change the value or type named in the error message; the codec does not support it."),
  /** The caller omits a required field, or sends another type. */
  NOT_READABLE(
      "MESH-NOT-READABLE",
      502,
      NO,
      "The serving node failed to deserialize the request.",
      "Compare the caller's and the server's versions of the contract; the error message names the"
          + " field."),
  REPLY_NOT_SERIALIZABLE(
      "MESH-REPLY-NOT-SERIALIZABLE",
      500,
      YES,
      "Failed to serialize the reply.",
      "Change the reply value or type named in the error message. The service has already"
          + " processed the call."),
  /** The server omits a required field, or sends another type. */
  REPLY_NOT_READABLE(
      "MESH-REPLY-NOT-READABLE",
      502,
      YES,
      "Failed to deserialize the reply.",
      "Compare the caller's and the server's versions of the contract. The service has already"
          + " processed the call."),
  TOO_LARGE(
      "MESH-TOO-LARGE",
      413,
      NO,
      "The request exceeds the maximum payload size.",
      "Send a smaller request. If the limit is max-payload, raise it in the service's policy."),
  /** The reply is not paginated. */
  REPLY_TOO_LARGE(
      "MESH-REPLY-TOO-LARGE",
      502,
      YES,
      "The reply exceeds the maximum payload size.",
      "Return a smaller reply, or raise max-payload in the service's policy. The service has"
          + " already processed the call."),
  /** The mesh retries the call on another node if possible. */
  DRAINING(
      "MESH-DRAINING",
      503,
      NO,
      "The node is draining and does not accept new calls.",
      "Retry the call; other nodes take over the traffic."),
  /** Clients do not close their streams. */
  TOO_MANY_STREAMS(
      "MESH-TOO-MANY-STREAMS",
      503,
      NO,
      "All attempted endpoints have too many open streams.",
      "Retry later. Close streams that are no longer needed, add instances to a stateless service, or raise"
          + " throttle.instance-streams or link.stream.max-open."),
  /**
   * The target's node has crashed and no other may take over yet, no eligible node remains, the
   * behavior fails during startup, or the key's previous entity has not stopped. See {@code
   * docs/how-to/entities.md#slow-and-stuck-entities}.
   */
  MOVING(
      "MESH-MOVING",
      503,
      NO,
      "The deadline expired while the target entity or singleton was moving to another node.",
      "Retry after the suggested delay, or use a deadline that is longer than a move takes."),
  MOVING_LIMIT(
      "MESH-MOVING-LIMIT",
      503,
      NO,
      "The target entity or singleton is moving to another node and its wait queue is full.",
      "Retry after the suggested delay, or raise throttle.moving-calls in the service's policy."),
  /**
   * The database is unavailable or slow, another node has written to the same state, or a stored
   * event cannot be deserialized.
   */
  STATE_UNAVAILABLE(
      "MESH-STATE-UNAVAILABLE",
      503,
      MAYBE,
      "Failed to load or persist the state of the target entity.",
      "See the error message for the cause. After an outage, calls succeed as soon as the state store"
          + " recovers."),
  /**
   * The view is being built or has been retired, the database is unavailable, or too many queries
   * are waiting.
   */
  VIEW_UNAVAILABLE(
      "MESH-VIEW-UNAVAILABLE",
      503,
      NO,
      "The view cannot answer queries.",
      "See the error message for the cause; meshctl consumers shows the backlog of a view."),
  /** The fold fails for an event of the key, the view has a backlog, or the key is moving. */
  VIEW_BEHIND(
      "MESH-VIEW-BEHIND",
      504,
      NO,
      "Timed out while waiting for the view to apply the events of a key.",
      "Repeat the query, but not the write; meshctl consumers shows whether the key is parked."),
  /** The client sends a constant key, or its retry contains a new timestamp or random value. */
  IDEMPOTENCY_KEY_REUSED(
      "MESH-IDEMPOTENCY-KEY-REUSED",
      422,
      NO,
      "The idempotency key has already been used with a different request.",
      "Use a new key for each new request, and send the same request when you retry."),
  /**
   * The entity has stashed the first call, or stopped while that call waited for a later message.
   * See {@code docs/how-to/idempotency-keys.md#deferred-writes}.
   */
  IDEMPOTENCY_KEY_IN_USE(
      "MESH-IDEMPOTENCY-KEY-IN-USE",
      409,
      MAYBE,
      "An earlier call with the same idempotency key has not been answered.",
      "Retry later with the same key. If the error persists, check the entity's state before you"
          + " use a new key."),
  /**
   * The node or the database failed before the reply was stored, the entity did not reply, or the
   * reply type has changed incompatibly.
   */
  REPLY_LOST(
      "MESH-REPLY-LOST",
      410,
      YES,
      "An earlier call with the same idempotency key took effect, but its reply is unavailable.",
      "Do not repeat the call with a new key. Query the entity if you need the result."),
  INJECTED(
      "MESH-INJECTED",
      503,
      NO,
      "The call failed because of fault injection.",
      "If this is unexpected, check the faults in the service's policy and the Mesh-Fault request"
          + " header."),
  STREAM_UNREAD(
      "MESH-STREAM-UNREAD",
      408,
      YES,
      "The stream was canceled because it was not subscribed to in time.",
      "Run the Source as soon as the future completes, or raise"
          + " link.stream.subscribe-timeout."),
  /** The service that consumes the stream receives this error. */
  ARGUMENT_FAILED(
      "MESH-ARGUMENT-FAILED",
      400,
      YES,
      "The caller's request stream failed.",
      "Check the caller: its Source failed before completing."),
  /** The service that consumes the stream receives this error. */
  CALLER_LOST(
      "MESH-CALLER-LOST",
      499,
      YES,
      "The node that was sending the request stream was lost.",
      "Keep or discard the elements received so far; no more elements will arrive."),
  /**
   * The URL or the JSON is malformed, an entity key is missing or too long, or a field, parameter
   * or header is unknown, missing or invalid. A malformed URL has a {@code fix} without a field.
   */
  BAD_REQUEST(
      "MESH-BAD-REQUEST",
      400,
      NO,
      "The request is not a valid message for this operation.",
      "Correct the field named in the problem details."),
  /** The service is not exposed on this node, or no proxy route has the host. */
  NOT_FOUND(
      "MESH-NOT-FOUND",
      404,
      NO,
      "No route matches the request path.",
      "Check the path and the host. A service that declares no routes has the default routes"
          + " POST /{service}/{operation}."),
  METHOD_NOT_ALLOWED(
      "MESH-METHOD-NOT-ALLOWED",
      405,
      NO,
      "The HTTP method is not allowed for this path.",
      "Use one of the methods listed in the Allow header."),
  BODY_TOO_LARGE(
      "MESH-BODY-TOO-LARGE",
      413,
      NO,
      "The request body exceeds the size limit of the ingress.",
      "Send a smaller body, or raise actormesh.ingress.max-body (for stream elements,"
          + " actormesh.ingress.stream.max-element)."),
  /** The client is slow, or its {@code Content-Length} exceeds the body. */
  BODY_TIMEOUT(
      "MESH-BODY-TIMEOUT",
      408,
      NO,
      "Timed out while reading the request body.",
      "Send the body without long pauses, or raise actormesh.ingress.body-timeout."),
  /** The {@code Content-Type} header may be missing. */
  MEDIA_TYPE(
      "MESH-MEDIA-TYPE",
      415,
      NO,
      "Unsupported media type.",
      "Use the Content-Type that the problem details name. JSON routes expect application/json, or application/x-ndjson for a stream."),
  /** The node has too many clients, or its services have slowed down. */
  INGRESS_LIMIT(
      "MESH-INGRESS-LIMIT",
      503,
      NO,
      "The ingress has too many requests in flight.",
      "Retry after the suggested delay, or raise actormesh.ingress.max-in-flight."),
  STREAM_LIMIT(
      "MESH-STREAM-LIMIT",
      503,
      NO,
      "The ingress has too many open streams.",
      "Retry after the suggested delay, or raise actormesh.ingress.stream.max-open."),
  NOT_ACCEPTABLE(
      "MESH-NOT-ACCEPTABLE",
      406,
      NO,
      "The client does not accept any of the supported stream formats.",
      "Include application/x-ndjson, application/jsonl, text/event-stream or application/json in"
          + " the Accept header."),
  /** A proxy may have removed the header. */
  UNAUTHENTICATED(
      "MESH-UNAUTHENTICATED",
      401,
      NO,
      "Authentication is required, but the request has no credentials.",
      "Send an API key or a token, as indicated by the WWW-Authenticate header."),
  /**
   * The API key is unknown, or the token is not valid yet or has a wrong signature, issuer,
   * audience or algorithm.
   */
  BAD_CREDENTIALS(
      "MESH-BAD-CREDENTIALS",
      401,
      NO,
      "Invalid credentials.",
      "See the error detail. Use a valid API key, or a token with the expected issuer and"
          + " audience."),
  EXPIRED_CREDENTIALS(
      "MESH-EXPIRED-CREDENTIALS",
      401,
      NO,
      "The token has expired.",
      "Obtain a new token, and reconnect if a stream has ended."
          + " If the token is new, check for clock skew between the issuer and the"
          + " node."),
  /**
   * The message says whether a rule denies the caller or none allows it. Cross-origin WebSocket
   * requests also fail with this code. If Spring Security denies the user in a handler, the call
   * has started.
   */
  FORBIDDEN(
      "MESH-FORBIDDEN",
      403,
      NO,
      "Access denied.",
      "Request permission, or change the access rules: access in the service's policy, or"
          + " actormesh.ingress.access for the ingress."),
  /**
   * The node has no keys yet, or could not refresh them in time for an unknown key ID. See {@code
   * docs/how-to/secure-the-ingress.md#key-rotation}.
   */
  KEYS_UNAVAILABLE(
      "MESH-KEYS-UNAVAILABLE",
      503,
      NO,
      "The issuer's signing keys (JWKS) are unavailable.",
      "Retry after the suggested delay. If the error persists, check the node's log to see why"
          + " the keys could not be loaded."),
  /** Cookies or tokens are too large. */
  HEADERS_TOO_LARGE(
      "MESH-HEADERS-TOO-LARGE",
      431,
      NO,
      "The request headers exceed the count or size limit of the ingress.",
      "Send fewer or smaller headers, or raise actormesh.ingress.max-headers or max-header-bytes."),
  URI_TOO_LONG(
      "MESH-URI-TOO-LONG",
      414,
      NO,
      "The request URI exceeds the length limit of the ingress.",
      "Shorten the path or query, or raise actormesh.ingress.max-uri."),
  INTERNAL(
      "MESH-INTERNAL",
      500,
      MAYBE,
      "Internal error in the mesh.",
      "Report this error as a bug, and include the log lines for the request ID."),
  /**
   * The step's target kept failing. See {@code docs/how-to/redeliveries.md#giving-up-on-a-step}.
   */
  STEP_ABANDONED(
      "MESH-STEP-ABANDONED",
      500,
      MAYBE,
      "The step has reached its limit and will not start again.",
      "Pass the call to StepOutcome.of, and compensate for its outcome."),
  /**
   * The session store is unavailable, or the function throws something other than a {@code
   * SecurityException} for invalid credentials.
   */
  AUTHENTICATOR_FAILED(
      "MESH-AUTHENTICATOR-FAILED",
      503,
      NO,
      "The application's authenticator failed or timed out.",
      "Retry after the suggested delay. Check the node's log for the cause.");

  private final String code;
  private final int httpStatus;
  private final Started started;
  private final String meaning;
  private final String fix;

  FailureCode(String code, int httpStatus, Started started, String meaning, String fix) {
    this.code = code;
    this.httpStatus = httpStatus;
    this.started = started;
    this.meaning = meaning;
    this.fix = fix;
  }

  /** Returns the stable error code, such as {@code MESH-NO-ROUTE}. */
  public String code() {
    return code;
  }

  /** Returns the HTTP status that the ingress responds with. */
  public int httpStatus() {
    return httpStatus;
  }

  /**
   * Returns whether a call that fails with this code has started. This is the default for the code;
   * an individual failure may have more precise information.
   */
  public Started started() {
    return started;
  }

  /**
   * Returns a one-sentence description of the error, which is also the title of HTTP problem
   * details.
   */
  public String meaning() {
    return meaning;
  }

  /** Returns a short description of how to resolve the error. */
  public String fix() {
    return fix;
  }
}
