package io.actormesh.router.balance;

import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A picker that chooses a locality for each call and then an endpoint within that locality. */
final class LocalityPicker implements Picker {

  private final Picker[] localityPickers;
  private final LocalityShares shares;
  private final Picker globalPicker;

  /**
   * Creates a picker over at least one locality.
   *
   * @param localityPickers the picker of each locality, in the same order as the shares
   * @param globalPicker the picker to use when no locality has a selectable endpoint
   */
  LocalityPicker(List<Picker> localityPickers, LocalityShares shares, Picker globalPicker) {
    this.localityPickers = localityPickers.toArray(Picker[]::new);
    this.shares = shares;
    this.globalPicker = globalPicker;
  }

  @Override
  public Optional<Endpoint> pick(RoutedCall call) {
    int chosen = shares.choose(call.nowNanos());
    Optional<Endpoint> picked = localityPickers[chosen].pick(call);
    for (int locality = 0; locality < localityPickers.length && !isSelectable(picked); locality++) {
      if (locality != chosen) {
        picked = localityPickers[locality].pick(call);
      }
    }
    return isSelectable(picked) ? picked : globalPicker.pick(call);
  }

  @Override
  public double score(Endpoint endpoint, RoutedCall call) {
    return globalPicker.score(endpoint, call);
  }

  @Override
  public boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    return Arrays.stream(localityPickers)
        .anyMatch(picker -> picker.isOutsideSubset(endpoint, call));
  }

  private static boolean isSelectable(Optional<Endpoint> picked) {
    return picked.isPresent() && picked.get().selectable();
  }
}
