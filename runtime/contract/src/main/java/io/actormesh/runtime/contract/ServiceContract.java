package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The name and protocol of a service. A contract is derived from an ordinary Pekko Typed protocol:
 * an interface or class whose subtypes are the messages. A sealed interface of records is the
 * recommended style, but open interfaces, plain classes, enums and Kotlin data classes are also
 * supported. A message with an {@code ActorRef<R>} is a request-reply operation, a message with an
 * {@code ActorRef<StatusReply<R>>} can also reply with an error, and a message with neither is a
 * one-way operation. See {@link OperationBuilder#oneWay()} for a reference that is not a reply.
 *
 * <p>Private messages, messages under an interface named {@code Internal}, and messages passed to
 * {@link Builder#internal} are not operations: they are never serialized and may contain any type.
 *
 * <p>A reply of type {@code Source<T, NotUsed>} (Java DSL) is a stream of {@code T}. A
 * request-reply message may also have one {@code Source<T, NotUsed>} component, which streams
 * elements from the caller to the service. Stream elements support the same types as components and
 * replies.
 *
 * <p>The supported component types are primitives and their wrappers, {@code String}, enums, {@code
 * BigDecimal}, {@code BigInteger}, {@code UUID}, the {@code java.time} value types, primitive
 * arrays (note that records compare arrays by identity), {@code Optional}, {@code List}, {@code
 * Set}, {@code Map} (keyed by string, enum, number or UUID), {@code ActorRef}, records and plain
 * classes of supported types, including generic ones, and interfaces or abstract classes that they
 * implement. A record may contain itself through an {@code Optional} or a collection. Common JDK
 * types and Protocol Buffers messages are converted; see {@link Builder#converting} for other
 * types.
 *
 * <p>A plain class is created with its non-delegating {@code JsonCreator}, or else the constructor
 * with the most parameters that all match fields, or else the builder in {@code JsonDeserialize}.
 * The remaining fields are then set, through their setters if possible. Parameters of equal types
 * match by name, which needs {@code -parameters}, {@code JsonProperty}, {@code
 * ConstructorProperties} or Kotlin. If nothing matches exactly, a parameter can be a subtype of its
 * field or differ from it by an {@code Optional}. Lombok's {@code Builder.Default} applies to the
 * fields that a request omits.
 *
 * <p>An instance of a plain class arrives as it was written. If its constructor or a setter changes
 * a field, the field is restored, except in HTTP and gRPC input. If the constructor rejects the
 * value, the constructor without parameters is used.
 *
 * <p>By default, an operation is named after its message type in kebab case; for example, {@code
 * ReserveStock} becomes {@code reserve-stock}. Fields may be added or removed during a rolling
 * upgrade: a missing field is decoded as null, zero or empty.
 *
 * <p>Instances are immutable and thread-safe. Create one contract per protocol and store it in a
 * constant.
 *
 * @param <C> the protocol
 */
public final class ServiceContract<C> {
  private final String name;
  private final Class<C> protocol;
  private final List<Operation<C>> operations;
  private final Set<Class<?>> internal;
  private final Map<String, Operation<C>> byName;
  private final OperationTable<C> byMessage;
  private final String schema;
  private final List<TypeConversion> conversions;
  private final @Nullable Object protoService;

  private ServiceContract(
      String name,
      Class<C> protocol,
      List<Operation<C>> operations,
      Set<Class<?>> internal,
      List<TypeConversion> conversions,
      @Nullable Object protoService) {
    this.internal = internal;
    this.conversions = conversions;
    this.protoService = protoService;
    this.name = name;
    this.protocol = protocol;
    this.operations = List.copyOf(operations);
    this.byName =
        operations.stream()
            .collect(Collectors.toUnmodifiableMap(Operation::name, Function.identity()));
    this.byMessage = new OperationTable<>(name, this.operations);
    this.schema =
        operations.stream().map(Operation::schema).sorted().collect(Collectors.joining("\n"));
  }

  /**
   * Creates a contract whose operations all use the default settings.
   *
   * @param name the name of the service throughout the mesh, which must match {@code
   *     [a-z][a-z0-9-]{0,62}}
   * @throws ContractException if the name or the protocol is invalid; the exception lists every
   *     problem
   */
  public static <C> ServiceContract<C> of(String name, Class<C> protocol) {
    return builder(name, protocol).build();
  }

  /** Returns a builder for a contract with custom settings for some of its operations. */
  public static <C> Builder<C> builder(String name, Class<C> protocol) {
    return new Builder<>(name, protocol);
  }

  /** Returns the name of the service. */
  public String name() {
    return name;
  }

  /** Returns the type from which this contract was derived. */
  public Class<C> protocol() {
    return protocol;
  }

  /** Returns all operations in declaration order. */
  public List<Operation<C>> operations() {
    return operations;
  }

  /** Returns the operation with the given name, or empty if there is none. */
  public Optional<Operation<C>> operation(String operationName) {
    return Optional.ofNullable(byName.get(operationName));
  }

  /**
   * Returns the operation that the given message invokes.
   *
   * @throws IllegalArgumentException if the message's class is not an operation, for example
   *     because it is an internal message
   */
  public Operation<C> operationOf(C message) {
    return message instanceof OperationVariant variant
        ? requireNonNull(byName.get(variant.operationName()))
        : byMessage.get(requireNonNull(message));
  }

  /**
   * Returns the canonical text form of all operations, one per line. See {@link
   * SchemaCompatibility}.
   */
  public String schema() {
    return schema;
  }

  /**
   * Returns the registered conversions, which also apply to the service's stored types.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<TypeConversion> conversions() {
    return conversions;
  }

  /**
   * Returns whether a message is one that the actor sends only to itself.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean isInternal(Object message) {
    Class<?> type = message.getClass();
    return operations.stream().noneMatch(each -> each.message().valueClasses().contains(type))
        && hasInternalSupertype(type);
  }

  private boolean hasInternalSupertype(@Nullable Class<?> type) {
    return type != null
        && protocol.isAssignableFrom(type)
        && (Subtypes.isInternal(type, internal)
            || PlainClasses.isPrivate(type)
            || hasInternalSupertype(type.getSuperclass())
            || Stream.of(type.getInterfaces()).anyMatch(this::hasInternalSupertype));
  }

  /**
   * Returns the descriptor of the gRPC service that this contract implements.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Optional<Object> protoService() {
    return Optional.ofNullable(protoService);
  }

  /**
   * Returns a copy that implements a gRPC service.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceContract<C> withProtoService(Object descriptor) {
    return new ServiceContract<>(name, protocol, operations, internal, conversions, descriptor);
  }

  /**
   * Returns a copy with the operation of a contract whose message is an {@link OperationVariant}.
   *
   * @hidden
   */
  @ApiStatus.Internal
  @SuppressWarnings("unchecked") // The operation accepts only a subtype, which its name selects.
  public ServiceContract<C> withVariant(ServiceContract<? extends C> variant) {
    List<Operation<C>> all = new ArrayList<>(operations);
    variant.operations.forEach(operation -> all.add((Operation<C>) operation));
    return new ServiceContract<>(name, protocol, all, internal, conversions, protoService);
  }

  @Override
  public String toString() {
    return name + operations;
  }

  /**
   * A builder for a {@link ServiceContract}. This class is not thread-safe.
   *
   * @param <C> the protocol
   */
  public static final class Builder<C> {
    private final String name;
    private final Class<C> protocol;
    private final Map<Class<?>, OperationBuilder> settings = new HashMap<>();
    private final Set<Class<?>> internal = new HashSet<>();
    private final Set<Class<?>> included = new LinkedHashSet<>();
    private final Set<Class<?>> excludedFromReferences = new LinkedHashSet<>();
    private final Set<Class<?>> errors = new LinkedHashSet<>();
    private final List<TypeConversion> conversions = new ArrayList<>();

    private Builder(String name, Class<C> protocol) {
      this.name = requireNonNull(name);
      this.protocol = requireNonNull(protocol);
    }

    /** Configures an operation, for example its name, idempotence, deadline or priority. */
    @CanIgnoreReturnValue
    public Builder<C> operation(Class<? extends C> message, Consumer<OperationBuilder> customizer) {
      customizer.accept(settings.computeIfAbsent(message, type -> new OperationBuilder()));
      return this;
    }

    /**
     * Declares messages that the actor sends only to itself. They are not operations and are never
     * serialized.
     */
    @CanIgnoreReturnValue
    @SafeVarargs
    public final Builder<C> internal(Class<? extends C>... messages) {
      for (Class<? extends C> message : messages) {
        internal.add(message);
      }
      return this;
    }

    /**
     * Lists implementations of open interfaces or classes that cannot be discovered.
     * Implementations are discovered if they are nested in the same top-level class as their
     * supertype, the protocol or a listed type.
     *
     * <p>An instance of an unknown subtype is rejected, with three exceptions. An empty anonymous
     * class, or a generated proxy that overrides every getter, is serialized as its superclass. A
     * class with {@code writeReplace}, such as an initialized Hibernate proxy, is serialized as its
     * replacement. A subclass of a class without fields is serialized as that class, with a
     * warning.
     *
     * @param types messages of the protocol, subtypes of a type that a message or reply contains,
     *     or classes in which they are nested
     */
    @CanIgnoreReturnValue
    public Builder<C> including(Class<?>... types) {
      included.addAll(List.of(types));
      return this;
    }

    /**
     * Lists messages that the mesh does not serialize when they are sent to an {@code ActorRef}
     * that a message or reply contains. They may contain any type. They reach an actor on another
     * node only if they have a Pekko serialization binding. Private and internal messages need not
     * be listed.
     */
    @CanIgnoreReturnValue
    public Builder<C> excludeFromReferences(Class<?>... types) {
      excludedFromReferences.addAll(List.of(types));
      return this;
    }

    /**
     * Registers conversions for the types in the service's messages, replies, stored data and
     * views.
     *
     * @throws IllegalArgumentException if a type already has a conversion
     */
    @CanIgnoreReturnValue
    public Builder<C> converting(TypeConversion... added) {
      for (TypeConversion conversion : added) {
        if (conversions.stream().anyMatch(other -> other.type == conversion.type)) {
          throw new IllegalArgumentException(
              conversion.type.getName() + " has two conversions. Remove one of them");
        }
        conversions.add(conversion);
      }
      return this;
    }

    /**
     * Declares exceptions that keep their class, message and fields in a {@code StatusReply.error}.
     * Their subclasses are found as for {@link #including}. If the call fails with {@code
     * Rejected}, the exception is its cause. Of any other exception, callers receive only the
     * message.
     */
    @CanIgnoreReturnValue
    @SafeVarargs
    public final Builder<C> errors(Class<? extends Throwable>... types) {
      for (Class<? extends Throwable> type : types) {
        errors.add(type);
      }
      return this;
    }

    /**
     * Reads and validates the protocol, and returns the contract.
     *
     * @throws ContractException if the name, protocol or settings are invalid; the exception lists
     *     every problem
     */
    public ServiceContract<C> build() {
      return Subtypes.preferAnnotated(this::read);
    }

    private ServiceContract<C> read(boolean annotatedSubtypes) {
      ContractFindings findings = new ContractFindings();
      if (!WireNames.isValid(name)) {
        findings.add(
            "service '" + name + "'",
            "the service name does not match " + WireNames.SYNTAX,
            "use at most 63 lowercase letters, digits and hyphens, starting with a letter");
      }
      List<Operation<C>> operations =
          new ProtocolReader<>(
                  name,
                  protocol,
                  settings,
                  new ContractTypes(
                      included,
                      internal,
                      excludedFromReferences,
                      errors,
                      new Conversions(conversions, true)),
                  annotatedSubtypes,
                  findings)
              .read();
      findings.throwIfAny(name);
      return new ServiceContract<>(
          name, protocol, operations, Set.copyOf(internal), List.copyOf(conversions), null);
    }
  }
}
