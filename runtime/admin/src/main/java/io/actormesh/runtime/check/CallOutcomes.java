package io.actormesh.runtime.check;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The calls to one service that completed during a check.
 *
 * @param total the number of calls, including failed and rejected calls
 * @param rejected the number of calls rejected by a limit, by failure code
 * @param failed the number of other failed calls, by failure code
 * @param callers the callers of the rejected and failed calls, as far as they are known
 */
public record CallOutcomes(
    long total, Map<String, Long> rejected, Map<String, Long> failed, Set<String> callers) {

  public CallOutcomes {
    rejected = Map.copyOf(rejected);
    failed = Map.copyOf(failed);
    callers = Set.copyOf(callers);
  }

  /** Returns the rejected and the failed calls, by failure code. */
  Map<String, Long> unsuccessful() {
    Map<String, Long> all = new HashMap<>(rejected);
    all.putAll(failed);
    return all;
  }
}
