package io.actormesh.runtime.keyed;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.host.actor.PersistenceSetup;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.EventOrigins;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.jspecify.annotations.Nullable;

/** Attributes the writes of a recovered entity to calls. Confined to the entity's thread. */
final class WriteAttribution {
  private Behavior<?> behavior;
  private @Nullable StashBuffer<?> stash;
  private @Nullable Runnable cleanUp;

  WriteAttribution(Behavior<?> idle) {
    behavior = idle;
  }

  /**
   * Follows the current behavior, because an earlier one would retain the entity's earlier state.
   */
  void onIdle(Behavior<?> idle) {
    behavior = idle;
  }

  /** Attributes the write that the next message may cause to a call, or to none if it is null. */
  void begin(TypedActorContext<?> actor, @Nullable CallContext call) {
    end();
    if (call == null || (call.trace() == null && call.identity() == null)) {
      return;
    }
    if (stash == null) {
      stash = PersistenceSetup.of(behavior).orElseThrow().stash();
    }
    // The message could release a stashed command of another user, which would then cause the
    // write.
    if (stash.isEmpty()) {
      ActorRef self = Adapter.toClassic(actor.asJava().getSelf());
      EventOrigins origins = EventOrigins.of(actor.asJava().getSystem().classicSystem());
      origins.set(self, new EventOrigin(call.trace(), call.identity()));
      cleanUp = () -> origins.clear(self);
    }
  }

  void end() {
    if (cleanUp != null) {
      cleanUp.run();
      cleanUp = null;
    }
  }
}
