package io.actormesh.runtime.controller;

import io.actormesh.router.traffic.CallMatch;
import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.policy.PriorityRule;
import io.actormesh.runtime.policy.ServicePolicy;
import io.actormesh.runtime.policy.TrafficPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Warns about rules that never apply because an earlier rule matches all of their calls. */
final class UnreachableRuleWarnings {

  private UnreachableRuleWarnings() {}

  static Stream<String> of(ServicePolicy policy) {
    TrafficPolicy traffic = policy.traffic();
    return Stream.of(
            shadowed("routes", traffic.routes().stream().map(TrafficRule::when)),
            shadowed("faults", traffic.faults().stream().map(FaultRule::when)),
            shadowed("mirror", traffic.mirrors().stream().map(MirrorRule::when)),
            shadowed("priorities", traffic.priorities().stream().map(PriorityRule::when)),
            shadowed("access.rules", policy.access().rules(), policy.access()::shadows))
        .flatMap(each -> each);
  }

  private static Stream<String> shadowed(String key, Stream<CallMatch> rules) {
    return shadowed(key, rules.toList(), CallMatch::covers);
  }

  private static <R> Stream<String> shadowed(String key, List<R> rules, BiPredicate<R, R> covers) {
    List<String> warnings = new ArrayList<>();
    for (int later = 1; later < rules.size(); later++) {
      for (int earlier = 0; earlier < later; earlier++) {
        if (covers.test(rules.get(earlier), rules.get(later))) {
          warnings.add(
              key
                  + "["
                  + later
                  + "] is unreachable: the earlier rule "
                  + key
                  + "["
                  + earlier
                  + "] matches all of its calls");
          break;
        }
      }
    }
    return warnings.stream();
  }
}
