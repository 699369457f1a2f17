package io.actormesh.router.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.router.Endpoint.EndpointInfo;
import io.actormesh.router.EndpointId;
import io.actormesh.router.EndpointSet;
import io.actormesh.router.EndpointState;
import io.actormesh.router.NodeHealth;
import io.actormesh.router.NodeHealth.Contact;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.BalanceSettings;
import io.actormesh.router.balance.Balancers;
import io.actormesh.router.balance.Picker;
import io.actormesh.router.traffic.TrafficRule.Fallback;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TrafficPickerTest {

  private static final Groups GROUPS =
      new Groups(
          Map.of(
              "stable", new Selector(Map.of("version", Set.of("1"), "canary", Set.of(""))),
              "canary", new Selector(Map.of("canary", Set.of("on", "yes")))));

  /** The node groups that the caller belongs to. */
  private static final Set<String> SHOPS = Set.of("shops");

  private final NodeHealth canaries = new NodeHealth();
  private final List<Endpoint> endpoints =
      List.of(
          endpoint(0, "1", Map.of(), new NodeHealth()),
          endpoint(1, "1", Map.of(), new NodeHealth()),
          endpoint(2, "2", Map.of("canary", "on"), canaries),
          endpoint(3, "1", Map.of("canary", "yes"), canaries),
          endpoint(4, "3", Map.of(), new NodeHealth()));

  @Test
  void firstMatchingRuleWins() {
    Picker picker =
        picker(
            rule(Map.of("header:x-canary", Set.of("always")), Map.of("canary", 1)),
            rule(Map.of("header:x-canary", Set.of("*")), Map.of("version:3", 1)),
            rule(Map.of("identity", Set.of("ann", "bob"), "caller", Set.of("shop")), stable()));

    assertThat(countPicks(picker, call("always", "ann"))).containsOnlyKeys(2, 3);
    assertThat(countPicks(picker, call("maybe", "ann"))).containsOnlyKeys(4);
    assertThat(countPicks(picker, call("", "bob"))).containsOnlyKeys(0, 1);
    assertThat(countPicks(picker, call(null, "carl"))).containsOnlyKeys(0, 1, 2, 3, 4);
  }

  @Test
  void missingAttributeMatchesEmptyValue() {
    Picker picker = picker(rule(Map.of("header:x-canary", Set.of("")), stable()));
    assertThat(countPicks(picker, call(null, "ann"))).containsOnlyKeys(0, 1);
    assertThat(countPicks(picker, call("x", "ann"))).hasSize(5);
  }

  @Test
  void ruleCanMatchCallerNodeGroups() {
    CallMatch shops = new CallMatch(Map.of(), Set.of("shops", "zone:eu-1"));
    CallMatch annsShop =
        new CallMatch(Map.of(CallAttribute.parse("identity").orElseThrow(), Set.of("ann")), SHOPS);
    Picker picker = picker(to("canary", annsShop), to("version:3", shops));

    assertThat(countPicks(picker, call(null, "ann"))).containsOnlyKeys(2, 3);
    assertThat(countPicks(picker, call(null, "bob"))).containsOnlyKeys(4);
    Picker others = picker(to("version:3", new CallMatch(Map.of(), Set.of("zone:eu-1"))));
    assertThat(countPicks(others, call(null, "bob"))).hasSize(5);
    assertThat(shops.covers(annsShop)).isTrue();
    assertThat(annsShop.covers(shops)).isFalse();
    assertThat(shops.covers(CallMatch.ALL)).isFalse();
  }

  @Test
  void keyedCallsStayInOneGroupAndUnkeyedCallsAreSplitRandomly() {
    Map<String, Integer> split = Map.of("canary", 30, "stable", 70);
    Picker picker = picker(keyed("identity", split, Fallback.SPLIT));
    int inCanary = 0;
    for (int i = 0; i < 500; i++) {
      Set<Integer> pickedEndpoints = countPicks(picker, call(null, "customer-" + i)).keySet();
      assertThat(pickedEndpoints).isIn(Set.of(0, 1), Set.of(2, 3));
      inCanary += pickedEndpoints.contains(2) ? 1 : 0;
    }
    assertThat(inCanary).isBetween(100, 200);

    Map<Integer, Integer> anonymous = countPicks(picker, call(null, null));
    assertThat(anonymous).containsOnlyKeys(0, 1, 2, 3);
  }

  @Test
  void smallShareIsAccurate() {
    Map<String, Integer> split = Map.of("canary", 10, "stable", 90);
    Picker picker = picker(keyed("identity", split, Fallback.SPLIT));
    int inCanary = 0;
    for (int i = 0; i < 20_000; i++) {
      inCanary += picker.pick(call(null, null)).orElseThrow().id().instance() >= 2 ? 1 : 0;
    }
    // The count is binomial with a standard deviation of 42. The tolerance is five standard
    // deviations.
    assertThat(inCanary).isBetween(1_790, 2_210);
  }

  @Test
  void callsToUnavailableGroupFollowRuleFallback() {
    RoutedCall call = call(null, "ann");
    Map<String, Integer> canary = Map.of("canary", 1, "version:3", 0);
    canaries.mark(Contact.LOST);

    assertThat(countPicks(picker(keyed("identity", canary, Fallback.SPLIT)), call))
        .containsOnlyKeys(4);
    assertThat(countPicks(picker(keyed("identity", canary, Fallback.NONE)), call)).isEmpty();
    Map<String, Integer> canaryOnly = Map.of("canary", 1);
    assertThat(countPicks(picker(keyed("identity", canaryOnly, Fallback.SPLIT)), call)).isEmpty();
    assertThat(countPicks(picker(keyed("identity", canaryOnly, Fallback.ANY)), call))
        .containsOnlyKeys(0, 1, 4);

    canaries.mark(Contact.REACHED);
    assertThat(countPicks(picker(keyed("identity", canary, Fallback.SPLIT)), call))
        .containsOnlyKeys(2, 3);
  }

  @Test
  void drainingEndpointIsLastResortAfterOtherGroups() {
    List<Endpoint> changed = new ArrayList<>(endpoints.subList(0, 2));
    changed.add(draining(endpoints.get(2)));
    RoutedCall call = call(null, "ann");

    assertThat(
            countPicks(
                picker(changed, keyed("identity", Map.of("canary", 1), Fallback.SPLIT)), call))
        .containsOnlyKeys(2);
    Map<String, Integer> split = Map.of("canary", 1, "stable", 0);
    assertThat(countPicks(picker(changed, keyed("identity", split, Fallback.SPLIT)), call))
        .containsOnlyKeys(0, 1);
  }

  @Test
  void endpointChangesDoNotMoveKeysBetweenGroups() {
    TrafficRule rule = keyed("identity", Map.of("canary", 30, "stable", 70), Fallback.SPLIT);
    Picker before = picker(rule);
    Picker fewer = picker(List.of(endpoints.get(1), endpoints.get(2)), rule);
    Picker withoutCanary = picker(endpoints.subList(0, 2), rule);
    for (int i = 0; i < 300; i++) {
      RoutedCall call = call(null, "customer-" + i);
      boolean canary = countPicks(before, call).containsKey(2);
      assertThat(countPicks(fewer, call)).containsOnlyKeys(canary ? 2 : 1);
      assertThat(countPicks(withoutCanary, call)).containsOnlyKeys(0, 1);
    }
  }

  @Test
  void pickDoesNotAllocate() {
    Picker picker =
        picker(
            to("canary", new CallMatch(Map.of(), Set.of("zone:eu-1", "zone:eu-2"))),
            rule(Map.of("header:x-canary", Set.of("always"), "caller", Set.of("*")), stable()),
            keyed("identity", Map.of("canary", 5, "stable", 95, "version:3", 0), Fallback.ANY));
    RoutedCall call = call("never", "ann");
    int picked = 0;
    long before = 0;
    for (int i = 0; i < 200_000; i++) {
      if (i == 100_000) {
        before = allocated();
      }
      picked += picker.pick(call).isPresent() ? 1 : 0;
    }
    assertThat(picked).isEqualTo(200_000);
    assertThat(allocated() - before).isLessThan(100_000);
  }

  private static long allocated() {
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    return threads.getCurrentThreadAllocatedBytes();
  }

  @Test
  void describesRuleThatRestrictsCall() {
    Picker picker =
        picker(rule(Map.of("identity", Set.of("ann")), Map.of("canary", 1, "version:3", 2)));
    assertThat(picker.restriction(call(null, "ann")))
        .contains("routes[0] restricts", "[canary, version:3]");
    assertThat(picker.rule(call(null, "ann"))).isEqualTo(picker.restriction(call(null, "ann")));
    assertThat(picker.restriction(call(null, "bob"))).isEmpty();
    assertThat(picker.rule(call(null, "bob"))).isEmpty();
    assertThat(endpoints)
        .filteredOn(endpoint -> picker.admits(endpoint, call(null, "bob")))
        .hasSize(5);
  }

  @Test
  void describesMatchingRuleThatDoesNotRestrictCall() {
    Picker picker = picker(keyed("identity", Map.of("canary", 1), Fallback.ANY));
    RoutedCall call = call(null, "ann");
    assertThat(picker.restriction(call)).isEmpty();
    assertThat(picker.rule(call)).contains("routes[0]", "[canary]", "fallback to any endpoint");
  }

  @Test
  void canReachIncludesFallbackEndpoints() {
    Map<String, Integer> split = Map.of("canary", 1, "version:3", 0);
    RoutedCall call = call(null, "ann");
    assertThat(reachableEndpoints(picker(keyed("identity", split, Fallback.SPLIT)), call))
        .containsExactly(2, 3, 4);
    assertThat(reachableEndpoints(picker(keyed("identity", split, Fallback.NONE)), call))
        .containsExactly(2, 3);
    assertThat(reachableEndpoints(picker(keyed("identity", split, Fallback.ANY)), call)).hasSize(5);
    assertThat(reachableEndpoints(picker(), call)).hasSize(5);
  }

  private List<Integer> reachableEndpoints(Picker picker, RoutedCall call) {
    return endpoints.stream()
        .filter(endpoint -> picker.canReach(endpoint, call))
        .map(endpoint -> endpoint.id().instance())
        .toList();
  }

  private Picker picker(TrafficRule... rules) {
    return picker(endpoints, rules);
  }

  private static Picker picker(List<Endpoint> endpoints, TrafficRule... rules) {
    Balancers balancers = new Balancers(new SplittableRandom(1));
    return TrafficPicker.of(
        List.of(),
        List.of(rules),
        GROUPS,
        new EndpointSet(1, endpoints),
        balancers.create(BalanceSettings.DEFAULTS)::newPicker,
        null,
        balancers.random());
  }

  private static Map<String, Integer> stable() {
    return Map.of("stable", 1);
  }

  private static TrafficRule rule(Map<String, Set<String>> when, Map<String, Integer> split) {
    Map<CallAttribute, Set<String>> values = new java.util.HashMap<>();
    when.forEach((name, accepted) -> values.put(CallAttribute.parse(name).orElseThrow(), accepted));
    return new TrafficRule(new CallMatch(values), split, Optional.empty(), Fallback.SPLIT);
  }

  private static TrafficRule to(String group, CallMatch when) {
    return new TrafficRule(when, Map.of(group, 1), Optional.empty(), Fallback.SPLIT);
  }

  private static TrafficRule keyed(String key, Map<String, Integer> split, Fallback fallback) {
    return new TrafficRule(CallMatch.ALL, split, CallAttribute.parse(key), fallback);
  }

  private static Map<Integer, Integer> countPicks(Picker picker, RoutedCall call) {
    Map<Integer, Integer> picked = new TreeMap<>();
    for (int i = 0; i < 100; i++) {
      picker
          .pick(call)
          .ifPresent(endpoint -> picked.merge(endpoint.id().instance(), 1, Integer::sum));
    }
    return picked;
  }

  private static Endpoint endpoint(
      int number, String version, Map<String, String> labels, NodeHealth health) {
    return new Endpoint(
        new EndpointId("127.0.0.1:" + number, 1, number),
        new EndpointInfo("n/" + number, EndpointState.READY, "", false, "", version, labels, 1),
        health);
  }

  private static Endpoint draining(Endpoint endpoint) {
    EndpointInfo info = endpoint.info();
    return endpoint.with(
        new EndpointInfo(
            info.label(),
            EndpointState.SERVING,
            "draining",
            info.local(),
            info.zone(),
            info.version(),
            info.labels(),
            info.weight()));
  }

  private static RoutedCall call(@Nullable String canary, @Nullable String identity) {
    RoutedCall plain = RoutedCall.at(0);
    return new RoutedCall() {
      @Override
      public long nowNanos() {
        return 0;
      }

      @Override
      public boolean tried(Endpoint endpoint) {
        return plain.tried(endpoint);
      }

      @Override
      public long key() {
        return 0;
      }

      @Override
      public String caller() {
        return "shop";
      }

      @Override
      public boolean from(String group) {
        return SHOPS.contains(group);
      }

      @Override
      public @Nullable String identity() {
        return identity;
      }

      @Override
      public @Nullable String header(String name) {
        return name.equals("x-canary") ? canary : null;
      }
    };
  }
}
