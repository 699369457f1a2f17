package io.actormesh.state.entity;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.keyed.GroupCommit;
import io.actormesh.runtime.state.CheckedState;
import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.EntityFunctions.Ending;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Position;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import io.actormesh.runtime.state.EntityFunctions.Step;
import io.actormesh.runtime.state.ReplayCheck;
import io.actormesh.state.entity.EventPreparer.Prepared;
import io.actormesh.state.journal.FailedRows;
import io.actormesh.state.journal.FoldVersions;
import io.actormesh.state.journal.SnapshotObstacles;
import io.actormesh.state.row.PreparedEvent;
import io.actormesh.state.sql.ExtraRow;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * The behavior of an entity that consists of functions. While further calls are waiting, it stages
 * each command in a {@link CommandGroup}. A failed write stops the actor, which fails the calls of
 * the whole group. If a failed command may have changed the state, the entity commits the earlier
 * commands and leaves the later ones to a {@link Reloader}.
 */
public final class FunctionEntity<S> extends EventSourcedBehavior<Object, Object, S> {

  private final ActorContext<Object> context;
  private final EntityFunctions<S> functions;
  private final String key;
  private final EventPreparer preparer;
  private final @Nullable GroupCommit link;
  private final InstantSource clock;
  private final boolean checksReplay;

  /** The rule, or null if the snapshot store cannot tell the snapshots of this fold from others. */
  private final @Nullable SnapshotRule snapshots;

  /** The empty state, until the recovery has started from it or from a snapshot. */
  private @Nullable S empty;

  /** The outdated behavior that this one replaces, until the recovery has ended. */
  private @Nullable FunctionEntity<S> predecessor;

  /** The state after all staged commands, or null during the recovery. */
  private @Nullable CheckedState<S> current;

  private @Nullable ReplayedState<S> replayed;
  private @Nullable CommandGroup open;
  private @Nullable List<Object> skippedCommands;

  /** The sequence number of the last staged event. */
  private long sequenceNumber;

  /** Whether the last staged event is a deletion marker, at which no snapshot may be saved. */
  private boolean deleted;

  /**
   * Creates the behavior.
   *
   * @param link null if each command commits separately
   */
  public FunctionEntity(
      ActorContext<Object> context,
      EntityFunctions<S> functions,
      String key,
      EventPreparer preparer,
      @Nullable GroupCommit link) {
    super(PersistenceId.ofUniqueId(functions.idPrefix() + key));
    this.context = context;
    this.functions = functions;
    this.key = key;
    this.preparer = preparer;
    this.link = link;
    ActorSystem system = context.getSystem().classicSystem();
    FoldVersions folds = FoldVersions.of(system);
    this.clock = folds.clock();
    this.checksReplay = folds.replayCheck() == ReplayCheck.ALWAYS;
    this.snapshots =
        folds.versionsSnapshots()
            ? new SnapshotRule(functions, key, preparer, SnapshotObstacles.of(system))
            : null;
  }

  /** Returns a behavior that recovers the state again. */
  FunctionEntity<S> successor() {
    FunctionEntity<S> next = new FunctionEntity<>(context, functions, key, preparer, link);
    next.predecessor = this;
    return next;
  }

  /** Returns the commands that this behavior must not decide, or null while its state is valid. */
  @Nullable List<Object> skippedCommands() {
    return skippedCommands;
  }

  @Override
  public S emptyState() {
    S state = functions.startReplay(key);
    empty = state;
    return state;
  }

  @Override
  public Recovery recovery() {
    if (isTentative()) {
      return Recovery.disabled();
    }
    return snapshots != null
        ? super.recovery()
        : Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
  }

  private boolean isTentative() {
    return link != null && link.isTentative();
  }

  @Override
  public EventHandler<S, Object> eventHandler() {
    return (state, event) -> {
      if (snapshots != null) {
        snapshots.onEvent();
      }
      // Pekko applies each event again before it writes, but the command has already folded it.
      return current != null ? current.state() : replay(state, event);
    };
  }

  private S replay(S state, Object event) {
    startRecovery(state);
    if (event == DeletionMarker.DELETED) {
      return restart();
    }
    if (snapshots != null) {
      snapshots.onRecovered(event);
    }
    if (replayed != null) {
      replayed.add(preparer.copiesOf(event));
    }
    return functions.replay(state, event);
  }

  /** Returns the state after a deletion. */
  private S restart() {
    if (snapshots != null) {
      snapshots.onDeleted();
    }
    if (replayed != null) {
      replayed = new ReplayedState<>(functions, () -> functions.startReplay(key));
    }
    return functions.startReplay(key);
  }

  /** Records the state from which the recovery starts, before a fold can modify it. */
  @SuppressWarnings("ReferenceEquality") // Any other instance is a snapshot.
  private void startRecovery(S state) {
    if (empty == null) {
      return;
    }
    if (snapshots != null) {
      snapshots.onRecovered(state);
    }
    if (checksReplay) {
      Supplier<Object> start =
          state == empty ? () -> functions.startReplay(key) : preparer.copiesOf(state);
      replayed = new ReplayedState<>(functions, () -> functions.stateType().cast(start.get()));
    }
    empty = null;
  }

  @Override
  public SignalHandler<S> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            state -> {
              startRecovery(state);
              sequenceNumber = lastSequenceNumber(context);
              current = checked(state);
              predecessor = null;
            })
        .build();
  }

  private CheckedState<S> checked(S recovered) {
    if (predecessor != null) {
      CheckedState<S> outdated = requireNonNull(predecessor.current);
      outdated.onRecovered(recovered, predecessor.sequenceNumber == sequenceNumber);
      return outdated;
    }
    SnapshotObstacles findings = SnapshotObstacles.of(context.getSystem().classicSystem());
    return new CheckedState<>(
        functions, recovered, checksReplay, findings.receiverFor(functions.service(), key));
  }

  @Override
  public CommandHandler<Object, Object, S> commandHandler() {
    return (committed, command) -> onCommand(requireNonNull(current), command);
  }

  private Effect<Object, S> onCommand(CheckedState<S> state, Object command) {
    if (skippedCommands != null) {
      skippedCommands.add(command);
      return Effect().none();
    }
    CommandGroup group = open == null ? new CommandGroup() : open;
    if (command == GroupCommit.Request.COMMIT) {
      return commit(group, state);
    }
    Handler<S> handler = functions.handlers().apply(command);
    if (handler == null) {
      return Effect().unhandled();
    }
    boolean isNew = sequenceNumber == 0;
    GroupCommit.Staged staged = stage(group, state, handler, command);
    if (link != null) {
      boolean creates = isNew && group.storesOnlyEvents();
      if (link.isTentative()) {
        return creates ? create(link, group, state) : withdraw(link);
      }
      link.onCommand(creates);
    }
    if (group.events().isEmpty()) {
      respond(group, state);
      return Effect().none();
    }
    if (link != null) {
      link.onStaged(staged);
      if (link.expectsMore() && !group.isFull() && !state.isOutdated() && !state.wasExpensive()) {
        open = group;
        return Effect().none();
      }
    }
    return commit(group, state);
  }

  /** Commits a tentative command, unless the database has events or a snapshot of the entity. */
  private Effect<Object, S> create(GroupCommit mesh, CommandGroup group, CheckedState<S> state) {
    AtomicBoolean created = new AtomicBoolean();
    List<Object> events = group.events();
    events.set(0, ((PreparedEvent) events.get(0)).ifEntityIsNew(created));
    return Effect()
        .persist(events)
        .thenRun(
            () -> {
              mesh.onCommand(created.get());
              if (created.get()) {
                respond(group, state);
              }
            });
  }

  /** Drops a tentative command whose outcome no write would confirm. */
  private Effect<Object, S> withdraw(GroupCommit mesh) {
    mesh.onCommand(false);
    return Effect().none();
  }

  private GroupCommit.Staged stage(
      CommandGroup group, CheckedState<S> state, Handler<S> handler, Object command) {
    Responder responder = handler.open(command);
    List<Prepared> events = new ArrayList<>();
    try {
      Position position = new Position(key, sequenceNumber, clock);
      S previous = state.state();
      Step<S> step =
          state.run(
              handler,
              before -> handler.decide(before, command, position),
              decided -> {
                events.addAll(preparer.prepare(decided));
                return map(events, Prepared::stored);
              },
              () -> snapshots != null && snapshots.isDue(),
              key);
      checkReplay(state, events);
      Object reply = step.reply();
      List<Object> written = map(events, Prepared::written);
      Map<String, ExtraRow> indexRows =
          written.isEmpty()
              ? Map.of()
              : FailedRows.changes(functions.service(), key, previous, step.state());
      if (!indexRows.isEmpty() && written.get(0) instanceof PreparedEvent first) {
        written.set(0, first.withIndexRows(indexRows));
      }
      if (step.ending() != null) {
        addEnding(step.ending(), written, state);
      }
      sequenceNumber += written.size();
      deleted = written.isEmpty() ? deleted : step.ending() instanceof Ending.Deletion;
      group.add(written, inCurrentScope(() -> responder.complete(reply)));
      return new GroupCommit.Staged(!written.isEmpty(), reply);
    } catch (Throwable failure) {
      if (failure instanceof VirtualMachineError fatal && !(fatal instanceof StackOverflowError)) {
        throw fatal;
      }
      // A rejection can depend on the staged events, so it waits for their commit too.
      group.add(List.of(), inCurrentScope(() -> responder.fail(failure)));
      return new GroupCommit.Staged(false, null);
    }
  }

  /** Adds a deletion or an expiry to the events of a command, which the state already contains. */
  private void addEnding(Ending ending, List<Object> written, CheckedState<S> state) {
    try {
      if (link == null) {
        throw new IllegalStateException(
            "An entity of service "
                + functions.service()
                + " cannot use deleteAfter or expireAfter here. Pass the DurableEntity itself to"
                + " host(...), and use the Actormesh journal without event adapters");
      }
      if (ending instanceof Ending.Expiry expiry) {
        PreparedEvent last = (PreparedEvent) written.remove(written.size() - 1);
        written.add(preparer.expiring(last, expiry, functions.service(), key));
      } else {
        written.add(PreparedEvent.deletion(functions.service(), key));
        state.reset(restart());
      }
    } catch (Throwable failure) {
      state.invalidate();
      throw failure;
    }
  }

  private static <T> List<T> map(List<Prepared> events, Function<Prepared, T> part) {
    List<T> parts = new ArrayList<>(events.size());
    events.forEach(event -> parts.add(part.apply(event)));
    return parts;
  }

  private void checkReplay(CheckedState<S> state, List<Prepared> events) {
    if (replayed == null) {
      return;
    }
    for (Prepared event : events) {
      replayed.add(event.stored());
    }
    if (events.isEmpty()) {
      return;
    }
    try {
      Optional<String> problem = replayed.difference(state.state());
      if (problem.isPresent()) {
        throw new IllegalStateException(problem.get());
      }
    } catch (RuntimeException failure) {
      state.invalidate();
      throw failure;
    }
  }

  /** Binds a response to its own request, because the group's last call triggers all responses. */
  private static Runnable inCurrentScope(Runnable response) {
    WorkScope scope = WorkScope.current();
    return scope == null ? response : () -> scope.run(response);
  }

  private Effect<Object, S> commit(CommandGroup group, CheckedState<S> state) {
    open = null;
    if (link != null) {
      link.onCommitting();
    }
    return Effect().persist(group.events()).thenRun(() -> respond(group, state));
  }

  private void respond(CommandGroup group, CheckedState<S> state) {
    if (state.isOutdated()) {
      skippedCommands = new ArrayList<>();
      if (link != null) {
        link.onOutdated();
      }
    }
    group.respond();
  }

  /** Pekko saves the snapshot after the last event of the write, whichever event requests it. */
  @Override
  public boolean shouldSnapshot(S state, Object event, long sequenceNumber) {
    return snapshots != null
        && !deleted
        && !isTentative()
        && snapshots.trySave(requireNonNull(current));
  }
}
