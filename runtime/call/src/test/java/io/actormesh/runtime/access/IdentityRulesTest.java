package io.actormesh.runtime.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.policy.AccessPolicy;
import io.actormesh.runtime.policy.AccessRule;
import io.actormesh.runtime.policy.CallerPattern;
import io.actormesh.runtime.policy.CallerPattern.Kind;
import io.actormesh.test.Allocations;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares the indexed access rules of a service with a linear search. */
class IdentityRulesTest {

  private static final List<CallerPattern> PATTERNS =
      Stream.concat(
              Stream.of("a", "ab", "abc", "b", "a*", "ab*", "b*", "*", "a*b", "a**")
                  .map(value -> new CallerPattern(Kind.IDENTITY, value)),
              Stream.of(
                  new CallerPattern(Kind.ANONYMOUS, ""),
                  new CallerPattern(Kind.AUTHENTICATED, ""),
                  new CallerPattern(Kind.SERVICE, "shop"),
                  new CallerPattern(Kind.SERVICE, "other")))
          .toList();

  private final SplittableRandom random = new SplittableRandom(1);
  private final OperationAccess access = AccessGate.OPEN.of("bank", "pay");

  private AccessRule rule() {
    var callers = random.ints(random.nextInt(1, 3), 0, PATTERNS.size()).mapToObj(PATTERNS::get);
    return new AccessRule(random.nextInt(3) > 0, callers.toList(), List.of());
  }

  private static boolean matches(CallerPattern pattern, @Nullable String identity) {
    return switch (pattern.kind()) {
      case ANONYMOUS -> identity == null;
      case AUTHENTICATED -> identity != null;
      case IDENTITY -> identity != null && pattern.covers(identity);
      default -> pattern.covers("shop");
    };
  }

  @Test
  void firstMatchingRuleDecides() {
    for (int round = 0; round < 100; round++) {
      List<AccessRule> rules = Stream.generate(this::rule).limit(5).toList();
      var policy = new AccessPolicy(AccessPolicy.Otherwise.DENY, false, rules);
      for (String identity : Arrays.asList(null, "a", "ab", "abc", "abd", "b", "c", "a*b", "*")) {
        int first =
            IntStream.range(0, rules.size())
                .filter(
                    i -> rules.get(i).callers().stream().anyMatch(each -> matches(each, identity)))
                .findFirst()
                .orElse(-1);
        Refusal refusal = access.refusal(policy, null, "shop", identity);

        assertThat(refusal == null ? "allowed" : refusal.detail())
            .as("%s, %s", identity, rules)
            .contains(
                first < 0
                    ? "To allow"
                    : rules.get(first).allow() ? "allowed" : "denied by rule " + (first + 1));
        assertThat(refusal == null).isEqualTo(first >= 0 && rules.get(first).allow());
      }
    }
  }

  private long bytesWith(int count) {
    List<AccessRule> rules =
        IntStream.range(0, count)
            .mapToObj(i -> new CallerPattern(Kind.IDENTITY, "tenant" + (1000 + i) + "-*"))
            .map(pattern -> new AccessRule(false, List.of(pattern), List.of()))
            .toList();
    var policy = new AccessPolicy(AccessPolicy.Otherwise.ALLOW, false, rules);
    return Allocations.bytesOf(
        () -> {
          var unused = access.refusal(policy, null, "shop", "tenant9999-ann");
        });
  }

  @Test
  void unusedRulesAllocateNothing() {
    long one = bytesWith(1);
    assertThat(bytesWith(1000)).isLessThan(one + 200);
  }
}
