package io.actormesh.state.journal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.ActorRef;
import org.jspecify.annotations.Nullable;

/** The actors between their request for a replay and its start. This class is thread-safe. */
final class RecoveringActors {

  /** A limit is needed because Pekko skips the replay if an actor has disabled its recovery. */
  private static final int MAX_ACTORS = 1024;

  @GuardedBy("this") private final Map<String, ActorRef> byId = new LinkedHashMap<>();

  synchronized void put(String id, ActorRef actor) {
    byId.remove(id);
    byId.put(id, actor);
    if (byId.size() > MAX_ACTORS) {
      byId.remove(byId.keySet().iterator().next());
    }
  }

  synchronized @Nullable ActorRef take(String id) {
    return byId.remove(id);
  }
}
