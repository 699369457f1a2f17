package io.actormesh.state.entity;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.keyed.GroupCommit;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.BehaviorInterceptor;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Replaces a {@link FunctionEntity} whose state is outdated with one that recovers from the
 * database. The actor and its waiting commands stay, which a restart would not ensure.
 */
public final class Reloader extends BehaviorInterceptor<Object, Object> {

  /** Whether the mesh requests the replacement, so that it does not mistake it for a failure. */
  private final boolean onRequest;

  private FunctionEntity<?> entity;

  private Reloader(FunctionEntity<?> first, boolean onRequest) {
    super(Object.class);

    this.entity = first;
    this.onRequest = onRequest;
  }

  public static Behavior<Object> of(FunctionEntity<?> first, boolean onRequest) {
    return Behaviors.intercept(() -> new Reloader(first, onRequest), first);
  }

  @Override
  public Behavior<Object> aroundReceive(
      TypedActorContext<Object> context, Object message, ReceiveTarget<Object> target) {
    if (message == GroupCommit.Request.RELOAD) {
      return reload();
    }
    Behavior<Object> next = target.apply(context, message);
    return !onRequest && entity.skippedCommands() != null && Behavior.isAlive(next)
        ? reload()
        : next;
  }

  private Behavior<Object> reload() {
    List<Object> skipped = requireNonNullElse(entity.skippedCommands(), List.of());
    FunctionEntity<?> next = entity.successor();
    entity = next;
    return skipped.isEmpty()
        ? next
        : Behaviors.withStash(
            skipped.size(),
            stash -> {
              skipped.forEach(stash::stash);
              return stash.unstashAll(next);
            });
  }
}
