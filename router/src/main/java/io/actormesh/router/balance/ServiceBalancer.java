package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.balance.LocalitySettings.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The load balancer of a service, which combines a balancing algorithm with locality, subsetting,
 * slow start and fallback.
 */
public final class ServiceBalancer {

  private static final Picker EMPTY_PICKER = call -> Optional.empty();
  private static final double[] NO_CALLER_FRACTIONS = {};

  private final BalanceSettings settings;
  private final Balancer algorithm;
  private final Function<String, Optional<Predicate<Endpoint>>> groups;
  private final RandomGenerator random;
  private final Subsetting subsetting;

  ServiceBalancer(
      BalanceSettings settings,
      Balancer algorithm,
      Function<String, Optional<Predicate<Endpoint>>> groups,
      RandomGenerator random) {
    this.settings = settings;
    this.algorithm = algorithm;
    this.groups = groups;
    this.random = random;
    this.subsetting = new Subsetting(settings, this::candidates, this::picker);
  }

  /**
   * Creates a picker for the given endpoints. The picker returns empty only if no endpoint can
   * accept the call.
   */
  public Picker newPicker(EndpointSet endpoints) {
    if (endpoints.endpoints().isEmpty()) {
      return EMPTY_PICKER;
    }
    Picker globalPicker = subsetting.newPicker(endpoints);
    List<EndpointSet> localities = localities(endpoints);
    Picker picker =
        localities.size() < 2 ? globalPicker : newLocalityPicker(localities, globalPicker);
    return switch (settings.locality().mode()) {
      case OFF -> picker;
      case EVEN -> withNodeLevel(endpoints, picker);
      case NEAREST -> withNodeLevel(localities.get(0), picker);
    };
  }

  /**
   * Adds this node as the innermost locality, if it is among the preferred endpoints. Other
   * algorithms and unequal weights prescribe a distribution, so they disable this level.
   */
  private Picker withNodeLevel(EndpointSet preferred, Picker outer) {
    EndpointSet local = preferred.filter(endpoint -> endpoint.info().local());
    return algorithm instanceof Adaptive adaptive
            && !local.endpoints().isEmpty()
            && local.endpoints().size() < preferred.endpoints().size()
            && hasEqualWeights(preferred)
        ? new NodeLocalityPicker(candidates(local), candidates(preferred), adaptive, outer)
        : outer;
  }

  private static boolean hasEqualWeights(EndpointSet endpoints) {
    return endpoints.endpoints().stream()
            .mapToInt(Endpoint::weight)
            .filter(weight -> weight > 0)
            .distinct()
            .count()
        == 1;
  }

  /** Returns a human-readable description of the algorithm and its score. */
  public String description() {
    String scoreDescription = algorithm.scoreDescription();
    return "balancer "
        + settings.algorithm()
        + (scoreDescription.isEmpty() ? "" : ", score = " + scoreDescription);
  }

  /** Returns why this node has widened its subsets, or an empty string if it has not. */
  public String wideningReason(long nowNanos) {
    return subsetting.wideningReason(nowNanos);
  }

  /** Records the result of an attempt. See {@link Balancer#onAttemptCompleted}. */
  public void onAttemptCompleted(
      Endpoint endpoint,
      AttemptResult result,
      long latencyNanos,
      long retryAfterNanos,
      long nowNanos) {
    algorithm.onAttemptCompleted(endpoint, result, latencyNanos, retryAfterNanos, nowNanos);
    subsetting.onAttemptCompleted(result, latencyNanos);
  }

  /**
   * Records an attempt that was dropped from its queue because a later hedge replied first. Its
   * latency is unknown, so it counts as a reply that took twice as long as it had waited.
   * Otherwise, a stalled endpoint would appear fast and idle. The sample never lowers the
   * endpoint's average.
   */
  public void onOvertaken(Endpoint endpoint, long waitedNanos, long nowNanos) {
    long latencyNanos = Math.max(2 * waitedNanos, (long) endpoint.trackRecord().latencyNanos());
    algorithm.onAttemptCompleted(endpoint, AttemptResult.ANSWERED, latencyNanos, 0, nowNanos);
  }

  private List<EndpointSet> localities(EndpointSet endpoints) {
    LocalitySettings locality = settings.locality();
    return switch (locality.mode()) {
      case OFF -> List.of();
      case EVEN ->
          algorithm.isKeyBased() || endpoints.endpoints().size() < locality.minEndpoints()
              ? List.of()
              : Localities.zones(endpoints);
      case NEAREST -> Localities.levels(endpoints, locality.order(), groups);
    };
  }

  private Picker newLocalityPicker(List<EndpointSet> localities, Picker globalPicker) {
    List<Picker> pickers = new ArrayList<>();
    List<LocalityLoad> loads = new ArrayList<>();
    for (EndpointSet localityEndpoints : localities) {
      CandidateEndpoints candidates = candidates(localityEndpoints);
      Picker picker = subsetting.newPicker(localityEndpoints);
      pickers.add(picker);
      loads.add(new LocalityLoad(candidates, picker));
    }
    double[] callerFractions =
        settings.locality().mode() == Mode.EVEN
            ? localities.stream().mapToDouble(ServiceBalancer::callerFraction).toArray()
            : NO_CALLER_FRACTIONS;
    LocalityShares shares =
        new LocalityShares(loads, callerFractions, !algorithm.isKeyBased(), random);
    return new LocalityPicker(pickers, shares, globalPicker);
  }

  private static double callerFraction(EndpointSet zone) {
    return zone.callerLocality().callerFraction(zone.endpoints().get(0).info().zone());
  }

  private CandidateEndpoints candidates(EndpointSet endpoints) {
    return new CandidateEndpoints(endpoints, settings.slowStart(), random);
  }

  private Picker picker(CandidateEndpoints candidates) {
    return new FallbackPicker(algorithm.newPicker(candidates), candidates);
  }
}
