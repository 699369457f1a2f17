package io.actormesh.router.balance;

import io.actormesh.router.AttemptResult;
import io.actormesh.router.CallerRing;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.balance.LocalitySettings.Mode;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides whether a set of endpoints is subsetted, and creates its picker accordingly.
 *
 * <ul>
 *   <li>A subset contains all instances on its nodes, and every node has at least two callers. With
 *       unequal weights, a subset has at least {@code balance.subset-size} times the weight of the
 *       heaviest node.
 *   <li>Each zone and each group of a traffic split has its own subset if it is large enough, so
 *       their shares do not change.
 *   <li>A session stays on its endpoint even outside the subset, and slow start applies within the
 *       subset.
 *   <li>Keyed, singleton and external services have no subsets. A subset size of 0 also disables
 *       the {@link BatchingPicker}.
 * </ul>
 */
final class Subsetting {

  // The other algorithms promise a fixed distribution, or the same endpoint for a key from every
  // caller. They also could not correct the remaining imbalance between subsets.
  private static final Set<String> ALGORITHMS =
      Set.of(Adaptive.NAME, LeastRequest.NAME, PeakEwma.NAME);

  private final BalanceSettings settings;
  private final Function<EndpointSet, CandidateEndpoints> candidatesFactory;
  private final Function<CandidateEndpoints, Picker> pickerFactory;
  private final SubsetState state = new SubsetState();

  /** Whether the service has ever been large enough. Until then, attempts are not recorded. */
  private volatile boolean used;

  Subsetting(
      BalanceSettings settings,
      Function<EndpointSet, CandidateEndpoints> candidatesFactory,
      Function<CandidateEndpoints, Picker> pickerFactory) {
    this.settings = settings;
    this.candidatesFactory = candidatesFactory;
    this.pickerFactory = pickerFactory;
  }

  /** Creates the picker for a non-empty set of endpoints. */
  Picker newPicker(EndpointSet endpoints) {
    SubsetRing ring = appliesTo(endpoints) ? new SubsetRing(endpoints) : null;
    if (ring == null || ring.hosts() <= 2 * settings.subsetSize()) {
      return pickerFactory.apply(candidatesFactory.apply(endpoints));
    }
    used = true;
    List<EndpointSet> subsets = ring.subsets(callers(endpoints), settings.subsetSize());
    List<CandidateEndpoints> levels = subsets.stream().map(candidatesFactory).toList();
    List<Picker> pickers =
        levels.stream()
            .<Picker>map(level -> new BatchingPicker(pickerFactory.apply(level), level, state))
            .toList();
    return pickers.size() == 1
        ? pickers.get(0)
        : new SubsetPicker(subsets, pickers, new SubsetSizer(levels, ring.unitWeight(), state));
  }

  void onAttemptCompleted(AttemptResult result, long latencyNanos) {
    if (used) {
      state.onAttemptCompleted(result, latencyNanos);
    }
  }

  /** Returns why the subsets are widened, or an empty string if they are not. */
  String wideningReason(long nowNanos) {
    return state.reason(nowNanos);
  }

  private boolean appliesTo(EndpointSet endpoints) {
    // An endpoint with its own link is outside the mesh and sends no load reports.
    return settings.subsetSize() > 0
        && endpoints.endpoints().size() > 2L * settings.subsetSize()
        && ALGORITHMS.contains(settings.algorithm())
        && endpoints.callerLocality().ring().size() > 0
        && endpoints.endpoints().stream().allMatch(endpoint -> endpoint.link() == null);
  }

  /** Returns the callers that prefer the same localities as this node. */
  private CallerRing callers(EndpointSet endpoints) {
    CallerRing callers = endpoints.callerLocality().ring();
    if (settings.locality().mode() == Mode.NEAREST) {
      for (String level : settings.locality().order()) {
        if (level.startsWith(LocalitySettings.SAME)) {
          callers = callers.withSameLabel(level.substring(LocalitySettings.SAME.length()));
        }
      }
    }
    return callers;
  }
}
