package io.actormesh.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BaggageTest {

  @Test
  void namesAreCaseInsensitive() {
    Baggage baggage = Baggage.EMPTY.with("X-Tenant", "acme").with("x-tenant", "corp");

    assertThat(baggage.get("x-tenant")).isEqualTo("corp");
    assertThat(baggage.get("x-other")).isNull();
    assertThat(Baggage.EMPTY.with("a", "1").with("b", "2"))
        .isEqualTo(Baggage.EMPTY.with("b", "2").with("a", "1"));
  }

  @Test
  void explicitEntriesOverrideInheritedEntries() {
    Baggage inherited = Baggage.EMPTY.with("a", "1").with("b", "2");

    assertThat(Baggage.EMPTY.with("b", "3").over(inherited).toMap())
        .isEqualTo(Map.of("a", "1", "b", "3"));
    assertThat(Baggage.EMPTY.over(inherited)).isSameAs(inherited);
  }

  @Test
  void rejectsInvalidHeadersAndExceededLimits() {
    assertThatIllegalArgumentException().isThrownBy(() -> Baggage.EMPTY.with("a b", ""));
    assertThatIllegalArgumentException().isThrownBy(() -> Baggage.EMPTY.with("", ""));
    assertThatIllegalArgumentException().isThrownBy(() -> Baggage.EMPTY.with("a", "x\ny"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Baggage.EMPTY.with("a", "x".repeat(257)))
        .withMessageContaining("257");
    Baggage full = Baggage.EMPTY;
    for (int i = 0; i < Baggage.MAX_ENTRIES; i++) {
      full = full.with("h" + i, "");
    }
    Baggage sixteen = full;
    assertThat(sixteen.with("h3", "again").get("h3")).isEqualTo("again");
    assertThatIllegalArgumentException().isThrownBy(() -> sixteen.with("one-more", ""));
  }

  @Test
  void entriesAndRuleHeadersHaveSeparateSizeLimits() {
    Map<String, RuleHeader> headers = new HashMap<>();
    for (int i = 0; i < 1000; i++) {
      headers.put("x-" + i, new RuleHeader("x".repeat(256), false));
    }
    Baggage baggage = Baggage.EMPTY.withRuleHeaders(headers);

    assertThat(baggage.size()).isBetween(63 * 1024, 64 * 1024);
    assertThat(Baggage.of(Map.of("a", "x".repeat(60_000))).over(baggage).with("b", "").toMap())
        .containsOnlyKeys("a", "b");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Baggage.of(Map.of("a", "x".repeat(70_000))))
        .withMessageContaining("65536");
  }

  @Test
  void toStringRedactsCredentials() {
    assertThat(Baggage.EMPTY.with("Authorization", "secret").with("a", "1"))
        .hasToString("{a=1, authorization=(redacted)}");
  }
}
