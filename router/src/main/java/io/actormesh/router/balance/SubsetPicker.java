package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.RoutedCall;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A picker that confines calls to the caller's subset of the endpoints. A call overflows to the
 * next wider subset if the current one has no untried, selectable endpoint, or if a burst from this
 * node is piling up on it. Subsetting therefore never leaves a call without an endpoint.
 */
final class SubsetPicker implements Picker {

  private final Picker[] pickers;
  private final SubsetSizer sizer;
  private final Map<Endpoint, Integer> narrowestLevels = new HashMap<>();

  /**
   * Creates a picker over nested subsets.
   *
   * @param subsets the subsets, narrowest first; the last one contains all endpoints
   * @param pickers the picker of each subset, in the same order
   */
  SubsetPicker(List<EndpointSet> subsets, List<Picker> pickers, SubsetSizer sizer) {
    this.pickers = pickers.toArray(Picker[]::new);
    this.sizer = sizer;
    for (int level = 0; level < subsets.size(); level++) {
      for (Endpoint endpoint : subsets.get(level).endpoints()) {
        narrowestLevels.putIfAbsent(endpoint, level);
      }
    }
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    sizer.updateIfDue(call.nowNanos());
    for (int level = sizer.level(); level < pickers.length - 1; level++) {
      Optional<Endpoint> picked = pickers[level].pick(call);
      if (picked.isPresent()
          && picked.get().selectable()
          && !sizer.hasBurst(picked.get(), call.nowNanos())) {
        return picked;
      }
    }
    return pickers[pickers.length - 1].pick(call);
  }

  @Override
  public boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    return narrowestLevels.getOrDefault(endpoint, 0) > sizer.level();
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return pickers[pickers.length - 1].score(endpoint, call);
  }

  @Override
  public double localityCost(Endpoint endpoint, RoutedCall call) {
    return pickers[pickers.length - 1].localityCost(endpoint, call);
  }
}
