package io.actormesh.runtime.client;

import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.PlaceholderRef;
import io.actormesh.runtime.contract.ReplyKind;
import io.actormesh.runtime.contract.Shapes;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.failure.Rejected;
import io.actormesh.runtime.grpc.DeclaredErrors;
import io.actormesh.runtime.host.instance.ReplyRef;
import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.EdgeStats;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.Status;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the messages that are sent to a client's actor reference into calls, and sends each outcome
 * to the reply reference of its message. This class is thread-safe.
 */
final class RefCalls {

  private static final Logger LOG = LoggerFactory.getLogger(RefCalls.class);

  /** The minimum time between two warnings for one service. */
  private static final Duration WARNING_INTERVAL = Duration.ofSeconds(10);

  /** The operation name under which a message that is not an operation is counted. */
  private static final String NO_OPERATION = "none";

  /** A message for the entity with the given key. */
  record Addressed(String key, Object message) {}

  private record Warnings(AtomicLong nextNanos, AtomicLong omitted) {}

  private final ClientEnvironment environment;
  private final TellBuffer buffer;
  private final ConcurrentMap<String, Warnings> warnings = new ConcurrentHashMap<>();

  RefCalls(ClientEnvironment environment, TellBuffer buffer) {
    this.environment = environment;
    this.buffer = buffer;
  }

  /** Starts or buffers the call. Like {@code tell}, this method does not throw. */
  <C> void send(RoutedClient<C> client, Object message) {
    if (message instanceof Addressed addressed) {
      send(client.forKey(addressed.key()), addressed.message());
      return;
    }
    String service = client.contract().name();
    @SuppressWarnings("unchecked") // The contract rejects a message of any other type.
    C command = (C) message;
    Operation<C> operation;
    try {
      operation = client.contract().operationOf(command);
    } catch (IllegalArgumentException e) {
      countUnsent(client, NO_OPERATION, FailureCode.UNKNOWN_OPERATION);
      var failure =
          MeshFailure.of(
              FailureDetail.of(
                  FailureCode.UNKNOWN_OPERATION, service, "", String.valueOf(e.getMessage())));
      if (Shapes.referencesIn(message)
          .noneMatch(ref -> tryFail(ref.unsafeUpcast(), false, failure))) {
        reportLost(service, message, e);
      }
      return;
    }
    ActorRef<Object> replyTo = null;
    try {
      replyTo = replyTo(operation, command);
      start(client, operation, command, replyTo);
    } catch (RuntimeException e) {
      countUnsent(client, operation.name(), FailureCode.INTERNAL);
      complete(service, operation, message, replyTo, null, e);
    }
  }

  private <C> void start(
      RoutedClient<C> client,
      Operation<C> operation,
      C command,
      @Nullable ActorRef<Object> replyTo) {
    String service = client.contract().name();
    var unused =
        client
            .enqueue(operation, command, buffer)
            .whenComplete(
                (reply, failure) -> complete(service, operation, command, replyTo, reply, failure));
  }

  @SuppressWarnings("ReferenceEquality") // equals() would register a temporary reference.
  private static <C> @Nullable ActorRef<Object> replyTo(Operation<C> operation, C command) {
    ActorRef<?> replyTo = operation.replyTo(command);
    return replyTo == null || replyTo == PlaceholderRef.INSTANCE ? null : replyTo.unsafeUpcast();
  }

  private void complete(
      String service,
      Operation<?> operation,
      Object message,
      @Nullable ActorRef<Object> replyTo,
      @Nullable Object reply,
      @Nullable Throwable failure) {
    boolean status = operation.replyKind() == ReplyKind.STATUS;
    try {
      if (failure != null) {
        if (replyTo == null || !tryFail(replyTo, status, failure)) {
          reportLost(service, message, failure);
        }
      } else if (replyTo != null && reply != null) {
        replyTo.tell(status ? StatusReply.success(reply) : reply);
      }
    } catch (RuntimeException e) {
      warn(service, e);
    }
  }

  /** Sends a failure to a reply reference. Returns false if the reference cannot accept one. */
  private boolean tryFail(ActorRef<Object> replyTo, boolean status, Throwable failure) {
    if (status && failure instanceof Rejected rejected) {
      replyTo.tell(DeclaredErrors.toReply(rejected));
    } else if (ReplyRef.acceptsFailure(replyTo)) {
      replyTo.tell(new Status.Failure(failure));
    } else if (status) {
      replyTo.tell(StatusReply.error(failure));
    } else {
      return false;
    }
    return true;
  }

  /** Counts a message that did not reach the call path, which counts all other failures. */
  private void countUnsent(RoutedClient<?> client, String operation, FailureCode code) {
    String service = client.contract().name();
    String owner = client.defaults().owner();
    String caller = owner == null ? environment.node().name() : owner;
    CallMetrics metrics = environment.observation().metrics();
    metrics.failedCalls().record(caller, service, code.code());
    EdgeStats edge = metrics.edge(caller, service, operation, CallMetrics.NO_ENDPOINT);
    edge.recordStart();
    edge.recordEnd(code, 0, 0, 0);
  }

  private void reportLost(String service, Object message, Throwable failure) {
    environment.encoding().streams().runner().system().deadLetters().tell(message);
    warn(service, failure);
  }

  private void warn(String service, Throwable failure) {
    long now = environment.node().timers().nowNanos();
    Warnings state =
        warnings.computeIfAbsent(
            service, name -> new Warnings(new AtomicLong(now), new AtomicLong()));
    long next = state.nextNanos().get();
    if (now - next < 0
        || !state.nextNanos().compareAndSet(next, now + WARNING_INTERVAL.toNanos())) {
      state.omitted().incrementAndGet();
      return;
    }
    LOG.warn(
        "A message to the ActorRef of service {} failed, and its sender cannot be notified"
            + " ({} more since the previous warning): {}",
        service,
        state.omitted().getAndSet(0),
        failure.toString());
  }
}
