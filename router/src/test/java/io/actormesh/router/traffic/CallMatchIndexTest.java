package io.actormesh.router.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.router.HeaderDigest;
import io.actormesh.router.RoutedCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallMatchIndexTest {

  private static final String LONG = "x".repeat(500);
  private static final List<String> VALUES = List.of("a", "b", "7", "", "*", "\u00e9", LONG);

  private final SplittableRandom random = new SplittableRandom(1);

  private record Rule(CallMatch when, Set<String> routes) {

    boolean matches(Call call) {
      boolean onRoute =
          call.route == null
              ? routes.contains("")
              : routes.contains(call.route)
                  || routes.contains("*")
                  || !Collections.disjoint(routes, call.routes);
      return (routes.isEmpty() || onRoute) && when.matches(call);
    }
  }

  private record Call(
      @Override @Nullable String identity,
      @Nullable String tenant,
      @Nullable Object id,
      @Nullable String route,
      List<String> routes,
      @Override @Nullable Predicate<String> fixedGroups)
      implements FirstAttempt {
    @Override
    public boolean from(String group) {
      return fixedGroups == null ? group.equals("b") : fixedGroups.test(group);
    }

    @Override
    public @Nullable String header(String name) {
      return tenant;
    }

    @Override
    public @Nullable Object argument(String path) {
      return id;
    }
  }

  private record HeaderCall(Map<String, String> headers, List<String> read)
      implements FirstAttempt {
    @Override
    public @Nullable String header(String name) {
      read.add(name);
      return headers.get(name);
    }

    @Override
    public Set<String> headerNames() {
      return headers.keySet();
    }
  }

  private interface FirstAttempt extends RoutedCall {
    @Override
    default long nowNanos() {
      return 0;
    }

    @Override
    default boolean tried(Endpoint endpoint) {
      return false;
    }

    @Override
    default long key() {
      return 0;
    }
  }

  private static CallAttribute attribute(String text) {
    return CallAttribute.parse(text).orElseThrow();
  }

  private static List<Integer> candidates(CallMatchIndex index, Call call) {
    List<Integer> found = new ArrayList<>();
    for (int i = -1;
        (i = index.next(i + 1, call, call.route, call.routes)) != CallMatchIndex.END; ) {
      found.add(i);
    }
    return found;
  }

  private Set<String> values() {
    return random
        .ints(random.nextInt(3), 0, VALUES.size())
        .mapToObj(VALUES::get)
        .collect(Collectors.toSet());
  }

  private @Nullable String value() {
    return values().stream().findFirst().orElse(null);
  }

  private Rule rule() {
    Map<CallAttribute, Set<String>> when = new HashMap<>();
    Stream.of("identity", "header:t", "argument:id")
        .filter(name -> random.nextInt(3) == 0)
        .forEach(name -> when.put(attribute(name), values()));
    return new Rule(new CallMatch(when, values()), values());
  }

  @Test
  void findsTheRulesOfALinearSearchInTheirOrder() {
    for (int round = 0; round < 100; round++) {
      List<Rule> rules = Stream.generate(this::rule).limit(30).toList();
      var index = new CallMatchIndex(rules, Rule::when, Rule::routes);
      var list = new RuleList<>(rules, Rule::when);
      for (int i = 0; i < 50; i++) {
        String tenant =
            i % 10 == 0 ? HeaderDigest.of(LONG) : i % 10 == 1 ? "\u00c3\u00a9" : value();
        Call call =
            new Call(
                value(),
                tenant,
                i % 3 == 0 ? (Object) 7 : value(),
                value(),
                List.copyOf(values()),
                i % 4 == 0 ? null : values()::contains);

        assertThat(
                candidates(index, call).stream().filter(n -> rules.get(n).matches(call)).toList())
            .isEqualTo(
                IntStream.range(0, 30).filter(n -> rules.get(n).matches(call)).boxed().toList());
        assertThat(list.firstMatch(call))
            .isSameAs(
                rules.stream().filter(rule -> rule.when.matches(call)).findFirst().orElse(null));
      }
    }
  }

  @Test
  void visitsNoRuleOfAnotherTenantOrRoute() {
    List<Rule> rules = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      var when =
          Map.of(attribute("identity"), Set.of("ann"), attribute("header:t"), Set.of("t" + i));
      rules.add(new Rule(new CallMatch(when), Set.of("GET /7")));
      rules.add(new Rule(CallMatch.ALL, Set.of("GET /" + i)));
    }
    var index = new CallMatchIndex(rules, Rule::when, Rule::routes);

    assertThat(candidates(index, new Call("ann", "t500", null, "GET /7", List.of(), null)))
        .containsExactly(15, 1000);
  }

  @Test
  void visitsOneRuleOfAGridInAnyOrder() {
    List<Rule> rules = new ArrayList<>();
    for (int i = 0; i < 8000; i++) {
      var when =
          Map.of(
              attribute("identity"),
              Set.of("u" + i % 20, "admin" + i % 20),
              attribute("header:t"),
              Set.of("t" + i / 20 % 20));
      rules.add(new Rule(new CallMatch(when), Set.of("GET /" + i / 400)));
    }
    Rule wanted = rules.get(3 * 400 + 5 * 20 + 7);
    Collections.shuffle(rules, new Random(1));
    var index = new CallMatchIndex(rules, Rule::when, Rule::routes);

    assertThat(candidates(index, new Call("u7", "t5", null, "GET /3", List.of(), null)))
        .containsExactly(rules.indexOf(wanted));
    assertThat(candidates(index, new Call("u7", "t5", null, "GET /20", List.of(), null))).isEmpty();
  }

  @Test
  void readsNoHeaderThatTheCallLacks() {
    List<CallMatch> rules = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      rules.add(new CallMatch(Map.of(attribute("header:h" + i), Set.of(i % 2 == 0 ? "*" : "on"))));
    }
    rules.add(new CallMatch(Map.of(attribute("header:absent"), Set.of(""))));
    var list = new RuleList<>(rules, rule -> rule);
    List<String> read = new ArrayList<>();

    assertThat(list.firstMatch(new HeaderCall(Map.of("h700", "x", "h3", "off"), read)))
        .isSameAs(rules.get(700));
    assertThat(list.firstMatch(new HeaderCall(Map.of("h700", "", "h3", "on"), read)))
        .isSameAs(rules.get(3));
    assertThat(list.firstMatch(new HeaderCall(Map.of("other", "on"), read)))
        .isSameAs(rules.get(1000));
    assertThat(read).containsOnly("h700", "h3", "absent");
  }

  @Test
  void alternatingNodesKeepTheirIndexes() {
    List<CallMatch> rules =
        IntStream.range(0, 1000)
            .mapToObj(i -> new CallMatch(Map.of(), Set.of("zone:" + i)))
            .toList();
    var index = new CallMatchIndex(rules, rule -> rule, rule -> Set.of());
    List<String> tested = new ArrayList<>();
    List<Call> calls = new ArrayList<>();
    for (String zone : List.of("zone:5", "zone:900")) {
      calls.add(
          new Call(
              null, null, null, null, List.of(), group -> tested.add(group) && group.equals(zone)));
    }
    assertThat(calls)
        .map(call -> candidates(index, call))
        .containsExactly(List.of(5), List.of(900));
    tested.clear();

    assertThat(calls)
        .map(call -> candidates(index, call))
        .containsExactly(List.of(5), List.of(900));
    assertThat(tested).isEmpty();
  }

  @Test
  void firstMatchTestsNoRuleOfAnotherTenantOrGroup() {
    List<CallMatch> rules = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      rules.add(new CallMatch(Map.of(attribute("header:t"), Set.of("t" + i))));
      rules.add(new CallMatch(Map.of(), Set.of("zone:" + i)));
    }
    List<CallMatch> tested = new ArrayList<>();
    List<String> groupTests = new ArrayList<>();
    var list =
        new RuleList<>(
            rules,
            rule -> {
              tested.add(rule);
              return rule;
            });
    Call call =
        new Call(
            null,
            "t900",
            null,
            null,
            List.of(),
            group -> groupTests.add(group) && group.equals("zone:800"));
    assertThat(list.firstMatch(call)).isSameAs(rules.get(1601));
    tested.clear();
    groupTests.clear();

    assertThat(list.firstMatch(call)).isSameAs(rules.get(1601));
    assertThat(tested).containsExactly(rules.get(1601));
    assertThat(groupTests).containsExactly("zone:800");
  }
}
