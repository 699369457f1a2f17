package io.actormesh.runtime.config;

import java.lang.reflect.Member;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The internal classes and members of Pekko that the runtime relies on. Most are found by name or
 * reflection, so their absence would otherwise go unnoticed until a call needs them.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class PekkoAssumptions {
  private static final String DEFAULT_VERSION = "1.2.1";
  private static final String OTHER_TESTED_VERSION = "1.7.0";

  /**
   * Each line is a class name below {@code org.apache.pekko}, followed by parts of member names.
   */
  private static final String CORE =
      """
      actor.ActorRefProvider registerTempActor unregisterTempActor
      actor.InternalActorRef sendSystemMessage getParent
      actor.typed.BehaviorInterceptor$ReceiveTarget signalRestart
      actor.typed.internal.AdaptMessage adapt adapter message
      actor.typed.internal.AdaptWithRegisteredMessageAdapter
      actor.typed.internal.BehaviorImpl$FailedBehavior cause
      actor.typed.internal.InterceptorImpl interceptor nestedBehavior
      actor.typed.internal.RestartSupervisor restartingInProgress
      actor.typed.internal.ResumeSupervisor
      actor.typed.internal.UnstashException cause
      cluster.ClusterEvent$ReachabilityChanged reachability
      cluster.sharding.ShardCoordinator$ActorSystemDependentAllocationStrategy start
      dispatch.sysmsg.DeathWatchNotification
      pattern.PromiseActorRef
      serialization.jackson.JacksonObjectMapperProvider$ createObjectMapper
      stream.ActorMaterializer create
      """;

  private static final String PERSISTENCE =
      """
      persistence.typed.NoOpEventAdapter
      persistence.typed.internal.BehaviorSetup persistenceId settings stashState retention eventAdapter
      persistence.typed.internal.EventSourcedSettings journalPluginId
      persistence.typed.internal.Running$HandlingCommands
      persistence.typed.internal.SnapshotCountRetentionCriteriaImpl deleteEventsOnSnapshot
      persistence.typed.internal.StashState userStashBuffer
      persistence.typed.state.internal.BehaviorSetup persistenceId stashState
      persistence.typed.state.internal.Running$HandlingCommands
      """;

  private PekkoAssumptions() {}

  /**
   * Returns a warning for an untested version, and for any but the default if it lacks internals.
   */
  public static Optional<Finding> check(String version, ClassLoader loader) {
    if (version.equals(DEFAULT_VERSION)) {
      return Optional.empty();
    }
    boolean persistence =
        loader.getResource("org/apache/pekko/persistence/typed/PersistenceId.class") != null;
    List<String> missing = findMissing(persistence ? CORE + PERSISTENCE : CORE, loader);
    if (missing.isEmpty() && version.equals(OTHER_TESTED_VERSION)) {
      return Optional.empty();
    }
    String problem =
        missing.isEmpty()
            ? "has not been tested with Actormesh"
            : "lacks internals that Actormesh uses, so calls can fail: "
                + String.join(", ", missing);
    return Optional.of(
        Finding.warning(
            "pekko.version",
            "class path",
            "Pekko " + version + " " + problem,
            "Import io.actormesh:actormesh-bom, which selects Pekko " + DEFAULT_VERSION + "."));
  }

  private static List<String> findMissing(String assumptions, ClassLoader loader) {
    return assumptions
        .lines()
        .flatMap(line -> findMissing(List.of(line.split(" ", -1)), loader))
        .toList();
  }

  private static Stream<String> findMissing(List<String> words, ClassLoader loader) {
    String name = words.get(0);
    try {
      Class<?> type = Class.forName("org.apache.pekko." + name, false, loader);
      List<String> members =
          Stream.<Member>concat(
                  Stream.of(type.getDeclaredFields()), Stream.of(type.getDeclaredMethods()))
              .map(Member::getName)
              .toList();
      return words.stream()
          .skip(1)
          .filter(part -> members.stream().noneMatch(member -> member.contains(part)))
          .map(part -> name + "." + part);
    } catch (ClassNotFoundException | LinkageError absent) {
      return Stream.of(name);
    }
  }
}
