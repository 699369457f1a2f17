package io.actormesh.router.cluster;

import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.resilience.EjectionSettings;
import io.actormesh.router.traffic.Groups;
import io.actormesh.router.traffic.TrafficRule;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The routing settings of a service's policy.
 *
 * @param balance the load balancing settings
 * @param ejection the outlier ejection settings
 * @param rules the traffic rules, in evaluation order
 * @param copies the rules that select the target endpoints of mirrored calls; evaluated before
 *     {@code rules}
 * @param groups the definitions of the endpoint groups that the rules refer to
 * @param failoverClusters the clusters that receive calls if no local endpoint is usable, in order
 *     of preference
 * @hidden
 */
@ApiStatus.Internal
public record RouteSettings(
    BalanceSettings balance,
    EjectionSettings ejection,
    List<TrafficRule> rules,
    List<TrafficRule> copies,
    Groups groups,
    List<String> failoverClusters) {

  /** The default settings. */
  public static final RouteSettings DEFAULTS =
      new RouteSettings(
          BalanceSettings.DEFAULTS,
          EjectionSettings.DEFAULTS,
          List.of(),
          List.of(),
          Groups.NONE,
          List.of());

  public RouteSettings {
    rules = List.copyOf(rules);
    copies = List.copyOf(copies);
    failoverClusters = List.copyOf(failoverClusters);
  }
}
