package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.Priority;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.stream.javadsl.Source;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An operation of a service: a message type together with its wire name, fields and reply type.
 * Instances are immutable, thread-safe and compared by identity; a contract has one instance per
 * operation.
 *
 * @param <C> the service's protocol
 */
public final class Operation<C> {
  // The placeholder for a missing streamed argument. It is a failed stream rather than an empty
  // one, so that the service cannot mistake it for a stream that completed normally.
  private static final Source<?, NotUsed> NO_ARGUMENT =
      Source.failed(
          new IllegalStateException("The message was created without its streamed argument"));

  private final Class<? extends C> messageType;
  private final CompositeShape message;
  private final Reply reply;
  private final @Nullable Argument argument;
  private final OperationSettings settings;
  private final List<Field> fields;
  private final String schema;
  private final boolean usesReferences;
  private final boolean takesFiles;
  private boolean usedAsReply;
  private Map<String, CompositeShape> errors = Map.of();

  /** The reply of an operation: none, a single value or a stream of elements. */
  record Reply(
      ReplyKind kind, @Nullable Type type, @Nullable Shape shape, @Nullable Shape element) {}

  /** The name and element shape of the streamed argument. */
  record Argument(String name, Shape element) {}

  Operation(
      Class<? extends C> messageType,
      CompositeShape message,
      Reply reply,
      Optional<Argument> argument,
      OperationSettings settings) {
    this.messageType = messageType;
    this.message = message;
    this.reply = reply;
    this.argument = argument.orElse(null);
    this.settings = settings;
    this.fields =
        message.components().stream()
            .map(c -> new Field(c.name(), c.type(), c.required(), c.index()))
            .toList();
    this.schema = SchemaText.of(this);
    this.usesReferences = shapes().stream().anyMatch(Shapes::hasReference);
    this.takesFiles = Shapes.hasFile(message);
  }

  /** Returns the operation's name, which is used on the wire and, by convention, in URLs. */
  public String name() {
    return settings.name();
  }

  /** Returns the class of this operation's message. */
  public Class<? extends C> messageType() {
    return messageType;
  }

  /**
   * Returns the kind of reply: no reply, a plain value, or a {@code StatusReply}, which carries
   * either a value or an error.
   */
  public ReplyKind replyKind() {
    return reply.kind();
  }

  /**
   * Returns the reply type {@code R} of {@code ActorRef<R>} or {@code ActorRef<StatusReply<R>>}, or
   * empty for a one-way operation. For a streamed reply, the type is {@code Source<T, NotUsed>}.
   */
  public Optional<Type> replyType() {
    return Optional.ofNullable(reply.type());
  }

  /**
   * Returns the fields of the message in declaration order, excluding the reply reference and the
   * streamed argument.
   */
  public List<Field> fields() {
    return fields;
  }

  /** Returns whether the operation is one-way, that is, has no reply. */
  public boolean oneWay() {
    return reply.kind() == ReplyKind.NONE;
  }

  /** Returns whether the reply is a stream, that is, has the type {@code Source<T, NotUsed>}. */
  public boolean streamsReply() {
    return reply.element() != null;
  }

  /**
   * Returns the shape of the elements of the streamed reply, or empty if the reply is not a stream.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<Shape> replyElement() {
    return Optional.ofNullable(reply.element());
  }

  /**
   * Returns whether the message has a streamed argument, that is, a component of type {@code
   * Source<T, NotUsed>}.
   */
  public boolean streamsArgument() {
    return argument != null;
  }

  /**
   * Returns the shape of the elements of the streamed argument, or empty if the message has none.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<Shape> argumentElement() {
    return argument == null ? Optional.empty() : Optional.of(argument.element());
  }

  /** Returns the component name of the streamed argument, or empty if the message has none. */
  public Optional<String> argumentName() {
    return argument == null ? Optional.empty() : Optional.of(argument.name());
  }

  /**
   * Returns whether the operation is idempotent, so that a call can be retried even if it may have
   * started.
   */
  public boolean idempotent() {
    return settings.idempotent();
  }

  /**
   * Returns whether the contract declares that calls with the same idempotency key persist their
   * events only once. A {@code DurableEntity} needs no such declaration.
   */
  public boolean deduplicated() {
    return settings.retention() != null;
  }

  /**
   * Returns whether nested calls derive their keys from the call's idempotency key.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean forwardsIdempotencyKey() {
    return settings.keyForwarded();
  }

  /**
   * Returns whether an idempotency key has an effect however the service is implemented.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean acceptsIdempotencyKey() {
    return deduplicated() || forwardsIdempotencyKey();
  }

  /** Returns whether calls without an idempotency key are rejected. */
  public boolean requiresIdempotencyKey() {
    return settings.keyRequired();
  }

  /** Returns the retention time of idempotency keys, or empty unless {@link #deduplicated}. */
  public Optional<Duration> idempotencyKeyRetention() {
    return Optional.ofNullable(settings.retention());
  }

  /** Returns whether the operation is hidden from HTTP clients. */
  public boolean internal() {
    return settings.internal();
  }

  /**
   * Returns whether the message, the reply or a stream element can contain an {@code ActorRef}
   * other than the reply reference. Such an operation cannot be exposed over HTTP.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean usesReferences() {
    return usesReferences;
  }

  /**
   * Returns whether the message can contain a {@link FormFile}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean takesFiles() {
    return takesFiles;
  }

  /**
   * Returns whether the operation can be called in another cluster, which requires that it has no
   * actor references and no files.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean canCrossClusters() {
    return !usesReferences && !takesFiles;
  }

  /**
   * Returns whether exposing the service gives this operation a default HTTP route.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean hasDefaultRoute() {
    return !internal() && !usesReferences && !usedAsReply;
  }

  /** Sets the error types of the contract. Called before the contract is published. */
  void declareErrors(Map<String, CompositeShape> byName) {
    errors = byName;
  }

  /**
   * Returns the shapes of the declared error types by their wire names.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Map<String, CompositeShape> errors() {
    return errors;
  }

  /**
   * Records that the message type is the reply of another operation. Called before the contract is
   * published.
   */
  void markReplyType() {
    usedAsReply = true;
  }

  /**
   * Returns the shapes of the message, the reply and the stream elements.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<Shape> shapes() {
    return Stream.of(Optional.<Shape>of(message), reply(), replyElement(), argumentElement())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns the reply reference of the message, or null if the operation is one-way or the
   * reference is null.
   */
  public @Nullable ActorRef<?> replyTo(C message) {
    return (ActorRef<?>) this.message.replyTo(requireNonNull(message));
  }

  /**
   * Returns the maximum duration of a call, if the contract declares a deadline for this operation.
   */
  public Optional<Duration> deadline() {
    return Optional.ofNullable(settings.deadline());
  }

  /** Returns the priority of calls, if the contract declares a priority for this operation. */
  public Optional<Priority> priority() {
    return Optional.ofNullable(settings.priority());
  }

  /**
   * Returns the canonical text form of the operation's name, fields and reply. See {@link
   * SchemaCompatibility}.
   */
  public String schema() {
    return schema;
  }

  /**
   * Returns the shape of the message, excluding the reply reference and the streamed argument.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public CompositeShape message() {
    return message;
  }

  /**
   * Returns the shape of the reply, or empty if the operation is one-way or its reply is a stream.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<Shape> reply() {
    return Optional.ofNullable(reply.shape());
  }

  /**
   * Creates a message from field values. If the message has a streamed argument, that component is
   * set to a placeholder that fails when it is run; replace it using {@link #withArgument}.
   *
   * @param fieldValues one value for each of the {@link #fields()}, in the same order; the array is
   *     not retained
   * @param replyTo the reply reference, or null for a one-way operation
   * @throws RuntimeException if the message's constructor throws
   */
  public C create(@Nullable Object[] fieldValues, @Nullable ActorRef<?> replyTo) {
    return create(fieldValues, replyTo, argument == null ? null : NO_ARGUMENT);
  }

  /**
   * Creates a message from field values and a streamed argument.
   *
   * @param fieldValues one value for each of the {@link #fields()}, in the same order; the array is
   *     not retained
   * @param replyTo the reply reference, or null for a one-way operation
   * @param argument the streamed argument, whose elements have the shape {@link
   *     #argumentElement()}; ignored if the message has no streamed argument
   * @throws RuntimeException if the message's constructor throws
   */
  public C create(
      @Nullable Object[] fieldValues,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> argument) {
    return messageType.cast(message.create(fieldValues, replyTo, argument));
  }

  /**
   * Recreates a message that a caller has sent; see {@link CompositeShape#restore}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public C restore(
      @Nullable Object[] fieldValues,
      @Nullable ActorRef<?> replyTo,
      @Nullable Source<?, NotUsed> stream) {
    return messageType.cast(
        message.restore(
            fieldValues, replyTo, stream == null && argument != null ? NO_ARGUMENT : stream));
  }

  /**
   * Returns a copy of the message with the given reply reference. A one-way message is returned
   * unchanged.
   */
  public C withReplyTo(C message, ActorRef<?> replyTo) {
    return messageType.cast(this.message.withReplyTo(requireNonNull(message), replyTo));
  }

  /**
   * Returns a copy of the message with the given streamed argument. A message without a streamed
   * argument is returned unchanged.
   */
  public C withArgument(C message, Source<?, NotUsed> stream) {
    return messageType.cast(this.message.withArgument(requireNonNull(message), stream));
  }

  /**
   * Returns the streamed argument of the message, or null if the operation has none or the
   * component is null.
   */
  // The cast is safe because contracts allow only Source<T, NotUsed>.
  @SuppressWarnings("unchecked")
  public @Nullable Source<Object, NotUsed> argument(C message) {
    return (Source<Object, NotUsed>) this.message.argument(requireNonNull(message));
  }

  /** Returns the value of the field at the given position in {@link #fields()}. */
  public @Nullable Object value(C message, int field) {
    return this.message.value(requireNonNull(message), field);
  }

  @Override
  public String toString() {
    return name();
  }
}
