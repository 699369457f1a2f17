package io.actormesh.runtime.host.keyed;

import io.actormesh.runtime.host.actor.PersistenceSetup;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Determines the persistence ID of a behavior. The ID is chosen by the application, so the mesh
 * cannot derive it from the key.
 */
public final class PersistenceIds {

  /** Pairs of sample keys. A factory may accept only numbers or only UUIDs. */
  private static final List<String> NUMERIC_KEYS = List.of("735502673", "18");

  private static final List<String> UUID_KEYS =
      List.of("73550267-0000-4000-8000-000000000000", "1b0c3a52-9e77-4d10-a6f3-5c2e8d41f09b");

  private PersistenceIds() {}

  /**
   * The result of starting a service's behavior for two sample keys.
   *
   * @param prefix the text that precedes the key in the persistence IDs of the service
   */
  public record Sample(String prefix, List<PersistenceSetup> setups) {}

  /**
   * Starts a service's behavior for two sample keys.
   *
   * @return a stage that fails with an {@link IllegalArgumentException} if the behavior is not
   *     persistent, or if its persistence ID is not a constant prefix followed by the key
   */
  public static <C> CompletionStage<Sample> sample(
      ActorSystem<?> system, String service, Function<String, Behavior<C>> factory) {
    Function<List<String>, CompletionStage<List<Optional<PersistenceSetup>>>> probe =
        keys ->
            setup(system, () -> factory.apply(keys.get(0)))
                .thenCombine(setup(system, () -> factory.apply(keys.get(1))), List::of);
    return probe
        .apply(NUMERIC_KEYS)
        .handle(
            (setups, rejected) ->
                rejected == null
                    ? CompletableFuture.completedFuture(toSample(service, NUMERIC_KEYS, setups))
                    : probe.apply(UUID_KEYS).thenApply(all -> toSample(service, UUID_KEYS, all)))
        .thenCompose(sample -> sample);
  }

  /**
   * Tests the behavior of a sample key. The result is false if the behavior is not persistent, and
   * true if the factory rejects the sample keys, because nothing is then known about the behavior.
   */
  public static <C> CompletionStage<Boolean> testSample(
      ActorSystem<?> system,
      Function<String, Behavior<C>> factory,
      Predicate<PersistenceSetup> test) {
    return setup(system, () -> factory.apply(NUMERIC_KEYS.get(0)))
        .exceptionallyCompose(rejected -> setup(system, () -> factory.apply(UUID_KEYS.get(0))))
        .handle((setup, rejected) -> rejected != null || setup.filter(test).isPresent());
  }

  private static Sample toSample(
      String service, List<String> keys, List<Optional<PersistenceSetup>> probed) {
    List<PersistenceSetup> setups = probed.stream().flatMap(Optional::stream).toList();
    if (setups.size() < keys.size()) {
      throw new IllegalArgumentException(
          "The behavior of " + service + " does not start as an EventSourcedBehavior");
    }
    String first = setups.get(0).persistenceId();
    String second = setups.get(1).persistenceId();
    String prefix = first.substring(0, Math.max(0, first.length() - keys.get(0).length()));
    if (prefix.isEmpty()
        || !first.equals(prefix + keys.get(0))
        || !second.equals(prefix + keys.get(1))) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "The persistence IDs of %s for the keys %s are '%s' and '%s' (expected: a constant"
                  + " prefix followed by the key, as in PersistenceId.of(type, key))",
              service,
              keys,
              first,
              second));
    }
    return new Sample(prefix, setups);
  }

  /**
   * Returns the persistence ID of a behavior by starting it in a temporary actor, which is stopped
   * before it recovers or receives a message.
   *
   * @return a stage with the persistence ID, or with an empty result if the behavior does not start
   *     as a persistent behavior; the stage fails if the factory throws
   */
  public static <C> CompletionStage<Optional<String>> of(
      ActorSystem<?> system, Supplier<Behavior<C>> factory) {
    return setup(system, factory).thenApply(setup -> setup.map(PersistenceSetup::persistenceId));
  }

  /** Returns the configuration of a persistent behavior, which is started as in {@link #of}. */
  public static <C> CompletionStage<Optional<PersistenceSetup>> setup(
      ActorSystem<?> system, Supplier<Behavior<C>> factory) {
    CompletableFuture<Optional<PersistenceSetup>> result = new CompletableFuture<>();
    Behavior<C> probe =
        Behaviors.setup(
            context -> {
              try {
                result.complete(PersistenceSetup.of(Behavior.start(factory.get(), context)));
              } catch (RuntimeException e) {
                result.completeExceptionally(e);
              }
              return Behaviors.stopped();
            });
    var unused = system.systemActorOf(probe, "actormesh-probe-" + UUID.randomUUID(), Props.empty());
    return result;
  }
}
