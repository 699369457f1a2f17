package io.actormesh.runtime.node;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.contract.WireNames;
import io.actormesh.runtime.state.CheckedState;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.EntityFunctions.Step;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.Behavior;
import org.jetbrains.annotations.ApiStatus;

/**
 * An event-sourced entity that consists of functions: an empty state, a decision for each command,
 * and a fold of events into the state. Immutable.
 *
 * <pre>{@code
 * DurableEntity.builder(CONTRACT, Added.class, Count.class)
 *     .emptyState(key -> new Count(0))
 *     .fold((count, added) -> new Count(count.value() + added.amount()))
 *     .on(Add.class, Add::replyTo, (count, add) -> persist(new Added(add.amount()), next -> next))
 *     .build();
 * }</pre>
 *
 * <p>The functions must have no side effects, and only the fold may modify a state. The mesh
 * decides all waiting commands of an entity, commits their events together, and then replies. It
 * also takes snapshots. Running the entity requires the {@code actormesh-state} module.
 *
 * <h2>Group commit</h2>
 *
 * <p>A lone command is written immediately. A group ends at 128 commands, 1,000 events, or 1 MiB of
 * events or stored replies, and a command's events are never split. A command fails alone if it has
 * expired, if a function throws, or if its event cannot be serialized. With another journal plugin
 * or with event adapters, each command commits separately.
 *
 * <h2>New keys</h2>
 *
 * <p>On PostgreSQL, an operation skips the recovery while more than 80% of the entities that it
 * starts are new, so a new key costs one statement. The entity decides on the empty state, and the
 * insert checks that the key is new. If the key exists, or if the decision has no event, the entity
 * recovers and decides again. The caller sees only the second outcome. A call that has an
 * idempotency key, deletes the entity or schedules its expiry always needs a recovery.
 *
 * <h2>Mutable state</h2>
 *
 * <p>Replies are copied, so each shows the state after its own command. The entity recovers from
 * the database if a command fails after the fold has modified the state, and after it has streamed
 * a reply from a mutable state. To avoid the first cost, reject commands in the decision.
 *
 * <p>These faults fail the command, store nothing and name the function:
 *
 * <ul>
 *   <li>A decision or a reply function modifies a stored value. It may only fill a cache in a
 *       transient field.
 *   <li>The empty state or the fold returns a shared object, such as a constant list, that is then
 *       modified. All keys then fail.
 *   <li>In the test kit, the state after a write differs from a replay. A test that counts the
 *       fold's calls needs {@code actormesh.state.replay-check = off}.
 * </ul>
 *
 * <p>Records and immutable collections need no check. Tests check every command, and so does
 * production for up to 256 mutable values. In a larger state, a command checks the fields and the
 * sizes of the collections. Only each function's first eight calls, and then one command in {@code
 * values / 16}, check everything. A modification that they miss never reaches a snapshot: the
 * entity discards it when a snapshot is due, and {@code meshctl check} reports it.
 *
 * <h2>Snapshots</h2>
 *
 * <p>The entity replaces its snapshot after 200 events, or if it is busy, after one second or 5,000
 * events. With another snapshot plugin, it uses no snapshots. It saves none, and logs the reason,
 * in these cases:
 *
 * <ul>
 *   <li>The restored state would differ, as with a transient index that only the fold maintains, a
 *       {@code TreeSet} in a field of type {@code Set}, or two fields that share a mutable object.
 *   <li>The recovery has ignored a stored field, as after a rollback. Name a permanently removed
 *       field in {@code @JsonIgnoreProperties}.
 * </ul>
 *
 * <p>After any change to the class path, an entity's first recovery replays its events, and
 * discards a snapshot that differs from the result. An entity with more than 100,000 events serves
 * calls meanwhile, until the node has found a difference in the service. Because a fold can depend
 * on a setting, a node also verifies each service's first recoveries, up to 20,000 events, and then
 * a sample of 250 events per second. If the sample finds that the fold is not deterministic, {@code
 * meshctl check} reports it. A snapshot whose events cannot be replayed is kept. {@code
 * actormesh.state.replay-check = off} disables all these comparisons.
 *
 * @param <C> the protocol of the service
 * @param <E> the type of the events
 * @param <S> the type of the state
 * @see MeshNodeBuilder#host(DurableEntity, KeyedPlacement)
 */
public final class DurableEntity<C, E, S> {

  private static final class Storage {
    static final Optional<EntityFunctions.Behaviors> BEHAVIORS =
        ServiceLoader.load(EntityFunctions.Behaviors.class, DurableEntity.class.getClassLoader())
            .findFirst();
  }

  private final ServiceContract<C> contract;
  private final Class<E> eventType;
  private final Map<Class<?>, EntityHandler<E, S>> handlers;
  private final EntityFunctions<S> functions;
  private final StoredEventCopies storedEvents;

  DurableEntity(
      ServiceContract<C> contract,
      Class<E> eventType,
      Map<Class<?>, EntityHandler<E, S>> handlers,
      EntityFunctions<S> functions) {
    this.contract = contract;
    this.eventType = eventType;
    this.handlers = handlers;
    this.functions = functions;
    this.storedEvents = new StoredEventCopies(contract, eventType);
  }

  /** Returns a builder. Both types follow the rules of {@link KeyedPlacement#storing}. */
  public static <C, E, S> DurableEntityBuilder<C, E, S> builder(
      ServiceContract<C> contract, Class<E> eventType, Class<S> stateType) {
    return new DurableEntityBuilder<>(contract, eventType, stateType);
  }

  /** Returns the state of a key that has no events. */
  public S emptyState(String key) {
    return functions.emptyState().apply(requireNonNull(key, "key"));
  }

  /** Returns the state of a key after the given events, for a unit test to start from. */
  public S replay(String key, List<? extends E> events) {
    S state = emptyState(key);
    for (Object event : storedEvents.copy(events)) {
      state = functions.fold().apply(state, event);
    }
    return state;
  }

  /**
   * Decides a command and folds its events, without an actor or a database. An exception of a
   * function is propagated. The command's reply reference is not used, and may be null. The reply
   * of an {@code onStatus} function is wrapped in a {@code StatusReply}, and its rejection is
   * thrown. A fold that modifies the given state does so even if the command fails.
   *
   * @throws IllegalStateException if a function other than the fold modifies the state
   */
  public EntityResult<E, S> apply(S state, C command) {
    return apply(state, command, DecisionContext.withoutKey());
  }

  /**
   * Applies a command like {@link #apply(Object, Object)}, and passes a context to its function.
   */
  public EntityResult<E, S> apply(S state, C command, DecisionContext context) {
    requireNonNull(context, "context");
    EntityHandler<E, S> handler = handlers.get(requireNonNull(command, "command").getClass());
    if (handler == null) {
      throw new IllegalArgumentException(
          "command: "
              + command.getClass().getName()
              + " (expected: the message of an operation of service "
              + contract.name()
              + ")");
    }
    Step<S> step =
        new CheckedState<>(functions, requireNonNull(state, "state"))
            .run(
                handler,
                current -> handler.decide(current, command, () -> context),
                storedEvents::sources,
                () -> false,
                null);
    return new EntityResult<>(
        step.events().stream().map(eventType::cast).toList(),
        step.state(),
        step.reply(),
        step.ending());
  }

  /**
   * Returns an ordinary persistent behavior for a key, which can be wrapped or run in Pekko's test
   * kits. It commits each command separately, and hosting it requires {@link
   * KeyedPlacement#storing}.
   */
  public Behavior<C> behavior(String key) {
    return behavior(key, false);
  }

  /**
   * Returns the behavior for a key, in a node or in a unit test.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Behavior<C> behavior(String key, boolean hosted) {
    return Storage.BEHAVIORS
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "The entities of "
                        + contract.name()
                        + " need a journal. Add the dependency io.actormesh:actormesh-state"))
        .create(functions, requireNonNull(key, "key"), hosted)
        .narrow();
  }

  /**
   * Returns the contract of the service.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public ServiceContract<C> contract() {
    return contract;
  }

  /**
   * Rejects an entity of another service whose persistence IDs could equal those of this one.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public void requireDistinctIds(DurableEntity<?, ?, ?> other) {
    String own = functions.idPrefix();
    String others = other.functions.idPrefix();
    if (!contract.name().equals(other.contract.name())
        && (own.startsWith(others) || others.startsWith(own))) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The services %s and %s could share events, because their persistence IDs start with"
                  + " '%s' and '%s'. Pass distinct texts to persistenceIdPrefix",
              other.contract.name(),
              contract.name(),
              others,
              own));
    }
  }

  /**
   * Omits the type of the state, whose snapshots a replay of the events can replace.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public List<StoredType> withoutSnapshots(List<StoredType> types) {
    Class<?> state = functions.stateType();
    String name = WireNames.kebab(state.getSimpleName());
    return types.stream().filter(type -> state == eventType || !type.name().equals(name)).toList();
  }

  /**
   * Returns a placement that also declares the types of the events and the state.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public KeyedPlacement storedIn(KeyedPlacement placement) {
    return placement.storing(
        Stream.of(eventType, functions.stateType())
            .distinct()
            .filter(type -> !placement.stored().contains(type))
            .toArray(Class<?>[]::new));
  }
}
