package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.FaultRule;
import io.actormesh.router.traffic.MirrorRule;
import io.actormesh.router.traffic.TrafficRule;
import io.actormesh.runtime.config.TextRule;
import java.util.List;
import java.util.function.Function;

/** The settings for routing, fault injection, mirroring, priorities and session affinity. */
final class TrafficKeys {

  static final PolicyKey<ServicePolicy, List<TrafficRule>> ROUTES =
      new PolicyKey<>(
          TrafficRules.KEY, TrafficRules::read, p -> p.traffic().routes(), TrafficRules::render);

  static final PolicyKey<ServicePolicy, List<FaultRule>> FAULTS =
      new PolicyKey<>(
          FaultRules.KEY, FaultRules::read, p -> p.traffic().faults(), FaultRules::render);
  static final PolicyKey<ServicePolicy, List<MirrorRule>> MIRRORS =
      new PolicyKey<>(
          MirrorRules.KEY, MirrorRules::read, p -> p.traffic().mirrors(), MirrorRules::render);
  static final PolicyKey<ServicePolicy, List<PriorityRule>> PRIORITIES =
      new PolicyKey<>(
          PriorityRules.KEY,
          PriorityRules::read,
          p -> p.traffic().priorities(),
          PriorityRules::render);
  static final PolicyKey<ServicePolicy, String> COOKIE =
      header("session.cookie", p -> p.traffic().session().cookie());
  static final PolicyKey<ServicePolicy, String> HEADER =
      header("session.header", p -> p.traffic().session().header());

  static final PolicyKey<ServicePolicy, List<String>> FAILOVER =
      new PolicyKey<>(
          "failover.clusters",
          (section, key) -> section.stringList(key, TextRule.NAME),
          p -> p.traffic().failoverClusters(),
          names -> names);

  static final List<PolicyKey<ServicePolicy, ?>> ALL =
      List.of(ROUTES, FAILOVER, FAULTS, MIRRORS, PRIORITIES, COOKIE, HEADER);

  private TrafficKeys() {}

  static TrafficPolicy of(SettingsLayer layer) {
    return new TrafficPolicy(
        layer.get(ROUTES),
        layer.get(FAULTS),
        layer.get(MIRRORS),
        layer.get(PRIORITIES),
        new SessionPolicy(layer.get(COOKIE), layer.get(HEADER)),
        layer.get(FAILOVER));
  }

  private static PolicyKey<ServicePolicy, String> header(
      String path, Function<ServicePolicy, String> getter) {
    return new PolicyKey<>(
        path,
        (section, key) -> section.optionalString(key, TextRule.HEADER).orElse(""),
        getter,
        name -> name);
  }
}
