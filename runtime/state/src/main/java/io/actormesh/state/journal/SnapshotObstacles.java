package io.actormesh.state.journal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.AbstractExtensionId;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.Extension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reasons for which entities of an actor system have not saved their states. Thread-safe. */
public final class SnapshotObstacles implements Extension {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotObstacles.class);

  private static final AbstractExtensionId<SnapshotObstacles> ID =
      new AbstractExtensionId<>() {
        @Override
        public SnapshotObstacles createExtension(ExtendedActorSystem system) {
          return new SnapshotObstacles();
        }
      };

  /** A reason, with the first key that it has affected. */
  public record Obstacle(String service, String key, String problem, String fix) {}

  /** A state that has differed from its events, although all commands have succeeded. */
  public record Modification(String service, String key, String difference) {}

  /** The first modification for each service. It lasts until the code changes. */
  private final Map<String, Modification> modifications = new ConcurrentHashMap<>();

  /** The first obstacle for each service and fix. It lasts until the code changes. */
  private final Map<List<String>, Obstacle> first = new ConcurrentHashMap<>();

  public static SnapshotObstacles of(ActorSystem system) {
    return ID.get(system);
  }

  public void report(Obstacle obstacle) {
    if (first.putIfAbsent(List.of(obstacle.service(), obstacle.fix()), obstacle) == null) {
      LOG.warn(
          "Entity {} of service {} saves no snapshot, so its recoveries become slower: {}. {}."
              + " Further occurrences are not logged.",
          obstacle.key(),
          obstacle.service(),
          obstacle.problem(),
          obstacle.fix());
    }
  }

  /** Returns the receiver of the differences that one entity finds. */
  public Consumer<String> receiverFor(String service, String key) {
    return difference -> report(new Modification(service, key, difference));
  }

  private void report(Modification modification) {
    if (modifications.putIfAbsent(modification.service(), modification) == null) {
      LOG.warn(
          "Entity {} of service {} has discarded a state that differs from its events: {}. Either a"
              + " decision has modified the state, or the fold is not deterministic. A test with"
              + " the test kit names the function. Further occurrences are not logged.",
          modification.key(),
          modification.service(),
          modification.difference());
    }
  }

  public List<Modification> modifications() {
    return List.copyOf(modifications.values());
  }

  public List<Obstacle> current() {
    return List.copyOf(first.values());
  }
}
