package io.actormesh.runtime.keyed;

import static java.util.Objects.requireNonNullElse;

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
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Determines the persistence ID of a behavior. The ID is chosen by the application, so the mesh
 * cannot derive it from the key.
 */
public final class PersistenceIds {

  /** Pairs of sample keys. A factory may accept only numbers or only UUIDs. */
  public static final List<String> NUMERIC_KEYS = List.of("735502673", "18");

  public static final List<String> UUID_KEYS =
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
   *     persistent, if it rejects the sample keys, or if its persistence ID is not a constant
   *     prefix followed by the key
   */
  public static <C> CompletionStage<Sample> sample(
      ActorSystem<?> system, String service, Function<String, Behavior<C>> factory) {
    return probe(system, factory).thenApply(probe -> toSample(service, probe));
  }

  /**
   * Tests the behavior of a sample key. The result is false if the behavior is not persistent, and
   * true if the factory rejects the sample keys, because nothing is then known about the behavior.
   */
  public static <C> CompletionStage<Boolean> testSample(
      ActorSystem<?> system,
      Function<String, Behavior<C>> factory,
      Predicate<PersistenceSetup> test) {
    return probe(system, factory)
        .thenApply(probe -> probe.failure() != null || probe.setups().stream().anyMatch(test));
  }

  /**
   * The outcome for one pair of keys.
   *
   * @param setups the configurations of the behaviors that started as persistent behaviors
   */
  private record Probe(
      List<String> keys, List<PersistenceSetup> setups, @Nullable Throwable failure) {
    boolean succeeded() {
      return setups.size() == keys.size();
    }
  }

  /**
   * Tries numbers and then UUIDs. A rejected key does not always cause an exception, because a
   * backoff supervisor catches it.
   */
  private static <C> CompletionStage<Probe> probe(
      ActorSystem<?> system, Function<String, Behavior<C>> factory) {
    return probe(system, factory, NUMERIC_KEYS)
        .thenCompose(
            numbers ->
                numbers.succeeded()
                    ? CompletableFuture.completedFuture(numbers)
                    : probe(system, factory, UUID_KEYS)
                        .thenApply(
                            uuids ->
                                uuids.succeeded() || numbers.failure() != null ? uuids : numbers));
  }

  private static <C> CompletionStage<Probe> probe(
      ActorSystem<?> system, Function<String, Behavior<C>> factory, List<String> keys) {
    return setup(system, () -> factory.apply(keys.get(0)))
        .thenCombine(
            setup(system, () -> factory.apply(keys.get(1))),
            (first, second) -> Stream.concat(first.stream(), second.stream()).toList())
        .handle(
            (setups, failure) ->
                failure == null
                    ? new Probe(keys, setups, null)
                    : new Probe(keys, List.of(), requireNonNullElse(failure.getCause(), failure)));
  }

  private static Sample toSample(String service, Probe probe) {
    if (probe.failure() != null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "Failed to start the behavior of %s for the sample keys %s and %s, which determine"
                  + " its persistence IDs: %s. Accept numbers or UUIDs as keys when the behavior"
                  + " starts, and validate the key in the command handler",
              service,
              NUMERIC_KEYS,
              UUID_KEYS,
              probe.failure()),
          probe.failure());
    }
    if (!probe.succeeded()) {
      throw new IllegalArgumentException(
          "The behavior of " + service + " does not start as an EventSourcedBehavior");
    }
    List<String> keys = probe.keys();
    List<PersistenceSetup> setups = probe.setups();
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
              } catch (Throwable e) {
                // Behaviors.setup can also throw checked exceptions and errors.
                result.completeExceptionally(e);
              }
              return Behaviors.stopped();
            });
    var unused = system.systemActorOf(probe, "actormesh-probe-" + UUID.randomUUID(), Props.empty());
    return result;
  }
}
