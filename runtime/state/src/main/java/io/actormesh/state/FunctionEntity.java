package io.actormesh.state;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.keyed.GroupCommit;
import io.actormesh.runtime.state.EntityFunctions;
import io.actormesh.runtime.state.EntityFunctions.Handler;
import io.actormesh.runtime.state.EntityFunctions.Responder;
import io.actormesh.runtime.state.EntityFunctions.Step;
import io.actormesh.runtime.time.Timers;
import java.util.List;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.jspecify.annotations.Nullable;

/**
 * The behavior of an entity that consists of pure functions. While further calls are waiting, it
 * stages each command in a {@link CommandGroup}. A failed write stops the actor, which fails the
 * calls of the whole group.
 */
final class FunctionEntity<S> extends EventSourcedBehavior<Object, Object, S> {

  /** The number of events after which a snapshot is due. */
  static final int SNAPSHOT_EVENTS = 200;

  /** The minimum time between snapshots, each of which delays the replies of a busy entity. */
  private static final long SNAPSHOT_PAUSE_NANOS = 1_000_000_000;

  /** The number of events after which a snapshot is due even during that pause. */
  private static final int MAX_UNSAVED_EVENTS = 5_000;

  private final EntityFunctions<S> functions;
  private final String key;
  private final @Nullable EventPreparer preparer;
  private final @Nullable GroupCommit link;
  private final boolean snapshots;
  private @Nullable CommandGroup<S> open;

  /** The state after the last write, which Pekko requests for each of its prepared events. */
  private @Nullable S written;

  private long unsavedEvents;
  private long nextSnapshotNanos = Timers.system().nowNanos();

  /**
   * Creates the behavior.
   *
   * @param preparer null if the journal must serialize the events
   * @param link null if each command commits separately
   * @param snapshots whether the snapshot store can tell the snapshots of this fold from others
   */
  FunctionEntity(
      EntityFunctions<S> functions,
      String key,
      @Nullable EventPreparer preparer,
      @Nullable GroupCommit link,
      boolean snapshots) {
    super(PersistenceId.ofUniqueId(functions.idPrefix() + key));
    this.functions = functions;
    this.key = key;
    this.preparer = preparer;
    this.link = link;
    this.snapshots = snapshots;
  }

  @Override
  public S emptyState() {
    return functions.emptyState().apply(key);
  }

  @Override
  public Recovery recovery() {
    return snapshots
        ? super.recovery()
        : Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
  }

  @Override
  public CommandHandler<Object, Object, S> commandHandler() {
    return this::onCommand;
  }

  private Effect<Object, S> onCommand(S committed, Object command) {
    CommandGroup<S> group = open == null ? new CommandGroup<>(committed) : open;
    if (command == GroupCommit.Request.COMMIT) {
      return commit(group);
    }
    Handler<S> handler = functions.handlers().apply(command);
    if (handler == null) {
      return Effect().unhandled();
    }
    GroupCommit.Staged staged = stage(group, handler, command);
    if (group.events().isEmpty()) {
      group.respond();
      return Effect().none();
    }
    if (link != null) {
      link.onStaged(staged);
      if (link.expectsMore() && !group.isFull()) {
        open = group;
        return Effect().none();
      }
    }
    return commit(group);
  }

  private GroupCommit.Staged stage(CommandGroup<S> group, Handler<S> handler, Object command) {
    Responder responder = handler.open(command);
    try {
      Step<S> step = handler.apply(group.state(), command);
      List<?> events =
          preparer == null || step.events().isEmpty()
              ? step.events()
              : preparer.prepare(step.events());
      Object reply = step.reply();
      group.add(events, step.state(), inCurrentScope(() -> responder.complete(reply)));
      return new GroupCommit.Staged(!events.isEmpty(), reply);
    } catch (Throwable failure) {
      if (failure instanceof VirtualMachineError fatal && !(fatal instanceof StackOverflowError)) {
        throw fatal;
      }
      // A rejection can depend on the staged events, so it waits for their commit too.
      group.add(List.of(), group.state(), inCurrentScope(() -> responder.fail(failure)));
      return new GroupCommit.Staged(false, null);
    }
  }

  /** Binds a response to its own request, because the group's last call triggers all responses. */
  private static Runnable inCurrentScope(Runnable response) {
    WorkScope scope = WorkScope.current();
    return scope == null ? response : () -> scope.run(response);
  }

  private Effect<Object, S> commit(CommandGroup<S> group) {
    open = null;
    written = group.state();
    if (link != null) {
      link.onCommitting();
    }
    return Effect().persist(group.events()).thenRun(group::respond);
  }

  @Override
  public EventHandler<S, Object> eventHandler() {
    return (state, event) -> {
      unsavedEvents++;
      return event instanceof PreparedEvent
          ? requireNonNull(written)
          : functions.fold().apply(state, event);
    };
  }

  /** Pekko saves the snapshot after the last event of the write, whichever event requests it. */
  @Override
  public boolean shouldSnapshot(S state, Object event, long sequenceNumber) {
    if (!snapshots || unsavedEvents < SNAPSHOT_EVENTS) {
      return false;
    }
    long now = Timers.system().nowNanos();
    if (now - nextSnapshotNanos < 0 && unsavedEvents < MAX_UNSAVED_EVENTS) {
      return false;
    }
    unsavedEvents = 0;
    nextSnapshotNanos = now + SNAPSHOT_PAUSE_NANOS;
    return true;
  }
}
