package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.call.Priority;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A builder for the settings of an operation that its message type cannot express, such as the
 * name, deadline and idempotence. This class is not thread-safe.
 */
public final class OperationBuilder {
  private @Nullable String name;
  private boolean idempotent;
  private boolean internal;
  private boolean oneWay;
  private boolean keyRequired;
  private boolean keyForwarded;
  private @Nullable String replyField;
  private @Nullable Duration deadline;
  private @Nullable Priority priority;
  private @Nullable Duration retention;

  OperationBuilder() {}

  /**
   * Sets the operation's name on the wire. The default is the message type's simple name in kebab
   * case; for example, {@code ReserveStock} becomes {@code reserve-stock}.
   *
   * @param operationName the name, which must match {@code [a-z][a-z0-9-]{0,62}}
   */
  @CanIgnoreReturnValue
  public OperationBuilder named(String operationName) {
    name = operationName;
    return this;
  }

  /**
   * Declares the operation idempotent: running it twice has the same effect as running it once. A
   * call that may have started is retried only if its operation is idempotent. By default,
   * operations are not idempotent.
   */
  @CanIgnoreReturnValue
  public OperationBuilder idempotent() {
    idempotent = true;
    return this;
  }

  /**
   * Declares the operation deduplicated: calls with the same idempotency key persist their events
   * only once, and a repeated call receives the first reply. The key comes from the {@code
   * Idempotency-Key} header or from the client. A call without a key gets one from the mesh, so
   * that the mesh can retry it after a lost connection.
   *
   * <p>A {@code DurableEntity} deduplicates all its operations without this declaration, and
   * retains keys for one day. For such a service, the declaration adds the generated keys, sets the
   * retention, and also stores a delivery's replies that follow no event.
   *
   * <p>The operation must have a reply, and must not use streams or other actor references. Its
   * service must be keyed and event-sourced, and must store its events in PostgreSQL, MariaDB,
   * MySQL or H2.
   *
   * <p>In an {@code EventSourcedBehavior}, a key commits with the first write of its call. That
   * write may come from a later message that contains the command or its reply reference, as with
   * {@code pipeToSelf}. The reply is normally stored by a second statement, so a crash between the
   * two loses it. For the call of an event handler, the function of {@code thenReply} runs just
   * before the commit, and its result commits with the events. That requires a lambda or method
   * reference that captures only values, such as records and strings. A function that captures
   * {@code this} could have side effects, so it runs after the commit.
   *
   * <p>After 1,024 timed-out calls without a reply or a write, an entity rejects new keys with
   * {@code MESH-QUEUE-FULL} until it replies, persists or is passivated.
   *
   * @param retention the minimum time for which a key is remembered, from 1 second to 3,650 days. A
   *     key is retained at least until 5 s after its first call's deadline, and a generated key for
   *     about a minute after it
   */
  @CanIgnoreReturnValue
  public OperationBuilder deduplicated(Duration retention) {
    this.retention = requireNonNull(retention, "retention");
    return this;
  }

  /**
   * Rejects calls without an idempotency key with {@code MESH-BAD-REQUEST}. The key that the mesh
   * derives for the call of a handler is sufficient. The operation must be {@link #deduplicated}.
   */
  @CanIgnoreReturnValue
  public OperationBuilder requireIdempotencyKey() {
    keyRequired = true;
    return this;
  }

  /**
   * Forwards a request's idempotency key to the {@linkplain #deduplicated deduplicated} calls and
   * the steps that a stateless or singleton service makes while it handles the request. If the same
   * user repeats the request with the same key and message, the handler runs again, but those
   * downstream calls return their first outcomes. Their keys are retained as long as the keys of an
   * event handler's calls. The response has no {@code Idempotent-Replayed} header.
   *
   * <p>Declare this only if the handler's other effects are idempotent, and if it never undoes one
   * of those calls.
   */
  @CanIgnoreReturnValue
  public OperationBuilder forwardIdempotencyKey() {
    keyForwarded = true;
    return this;
  }

  /**
   * Hides the operation from HTTP clients: it has no HTTP route and is omitted from the OpenAPI
   * document. Services and reminders can still call it. Use this method, for example, for an {@code
   * Expire} message that only a reminder should send.
   */
  @CanIgnoreReturnValue
  public OperationBuilder internal() {
    internal = true;
    return this;
  }

  /**
   * Sets the maximum total duration of a call, which must be positive. The caller or a policy can
   * override this deadline.
   */
  @CanIgnoreReturnValue
  public OperationBuilder deadline(Duration deadline) {
    this.deadline = deadline;
    return this;
  }

  /** Sets the priority of calls to this operation. The caller can override this priority. */
  @CanIgnoreReturnValue
  public OperationBuilder priority(Priority priority) {
    this.priority = priority;
    return this;
  }

  /**
   * Declares that the message has no reply, although it contains an {@code ActorRef}. Use this
   * method for a message such as {@code Subscribe(ActorRef<Item> subscriber)}, whose reference
   * receives any number of messages or identifies the sender. By default, the only {@code ActorRef}
   * of a message is its reply reference, which accepts one message.
   *
   * <p>Messages sent to such a reference use Pekko remoting. They are delivered at most once,
   * without the mesh's retries, deadlines, limits and access rules. The operation cannot be exposed
   * over HTTP.
   */
  @CanIgnoreReturnValue
  public OperationBuilder oneWay() {
    oneWay = true;
    return this;
  }

  /**
   * Names the reply reference of a message that has several {@code ActorRef}s. The default is
   * {@code replyTo}. The other references behave as described for {@link #oneWay()}.
   */
  @CanIgnoreReturnValue
  public OperationBuilder replyTo(String field) {
    replyField = requireNonNull(field, "field");
    return this;
  }

  boolean isOneWay() {
    return oneWay;
  }

  @Nullable String replyField() {
    return replyField;
  }

  OperationSettings settingsFor(Class<?> messageType, ContractFindings findings) {
    if (oneWay && replyField != null) {
      findings.add(
          messageType.getSimpleName(),
          "the operation is declared with both oneWay() and replyTo(\"" + replyField + "\")",
          "remove one of them");
    }
    // The class of a Scala object ends with a dollar sign.
    String effectiveName =
        name == null ? WireNames.kebab(messageType.getSimpleName().replaceFirst("\\$$", "")) : name;
    if (!WireNames.isValid(effectiveName)) {
      findings.add(
          messageType.getSimpleName(),
          "operation name '" + effectiveName + "' does not match " + WireNames.SYNTAX,
          "set a valid name with operation("
              + messageType.getSimpleName()
              + ".class, op -> op.named(\"…\"))");
    }
    if (deadline != null && (deadline.isNegative() || deadline.isZero())) {
      findings.add(
          messageType.getSimpleName(),
          "deadline " + deadline + " is not positive",
          "use a deadline greater than zero");
    }
    return new OperationSettings(
        effectiveName,
        idempotent,
        internal,
        deadline,
        priority,
        retention,
        keyRequired,
        keyForwarded);
  }
}
