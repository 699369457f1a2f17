package io.actormesh.runtime.ingress.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.actormesh.router.HeaderDigest;
import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.RuleHeader;
import io.actormesh.runtime.ingress.problem.InvalidRequestException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.junit.jupiter.api.Test;

class BaggageHeadersTest {

  private static final PropagatedNames PROPAGATED_KEYS =
      new PropagatedNames(
          Set.of("x-tenant", "x-canary"),
          Set.of("x-tier", "authorization", "x-key", "mesh-fault", "mesh-mirror"),
          "x-key");

  @Test
  void extractsOnlyConfiguredHeaders() {
    assertThat(extract("X-Tenant: acme", "X-Other: no"))
        .isEqualTo(Baggage.EMPTY.with("x-tenant", "acme"));
    assertThat(extract("X-Other: no")).isSameAs(Baggage.EMPTY);
  }

  @Test
  void dedicatedHeaderOverridesBaggageEntry() {
    assertThat(
            extract(
                "X-Tenant: acme",
                "Baggage: user=7, X-Canary = a%2Cb%20+;ttl=3 ,x-tenant=corp,,broken",
                "baggage: x-canary=late"))
        .isEqualTo(Baggage.EMPTY.with("x-tenant", "acme").with("x-canary", "late"));
    assertThat(extract("baggage: x-canary=a%2Cb%20+c;ttl=3").get("x-canary")).isEqualTo("a,b +c");
  }

  @Test
  void rejectsOversizedOrMalformedValue() {
    assertThatExceptionOfType(InvalidRequestException.class)
        .isThrownBy(() -> extract("X-Tenant: " + "x".repeat(257)));
    assertThatExceptionOfType(InvalidRequestException.class)
        .isThrownBy(() -> extract("baggage: x-tenant=%zz"));
    assertThat(extract("baggage: other=%zz")).isSameAs(Baggage.EMPTY);
  }

  @Test
  void ruleHeaderIsReadableByNameButIsNoEntry() {
    Baggage baggage = extract("X-Tier: trial", "X-Tier: gold", "baggage: x-tier=no,x-tenant=acme");

    assertThat(baggage.get("x-tier")).isEqualTo("gold");
    assertThat(baggage.toMap()).isEqualTo(Map.of("x-tenant", "acme"));
  }

  @Test
  void ruleHeaderThatIsNoValidValueBecomesDigest() {
    for (String value : List.of("x".repeat(257), "a\tb", HeaderDigest.of("gold"))) {
      Baggage baggage = extract("X-Tier: " + value);
      assertThat(baggage.forRule("x-tier")).isEqualTo(HeaderDigest.of(value));
      assertThat(baggage.get("x-tier")).isNull();
    }
    assertThat(extract("baggage: x-tier=%zz").forRule("x-tier")).isEqualTo("%zz");
  }

  @Test
  void ruleHeaderInUtf8IsReadableIfAListedHeaderWouldBeAccepted() {
    String accepted = received("Zoë");
    assertThat(extract("X-Tenant: " + accepted).get("x-tenant")).isEqualTo(accepted);
    assertThat(extract("X-Tier: " + accepted).get("x-tier")).isEqualTo(accepted);

    for (String value : List.of("Ärzte", "Straße", "日本")) {
      assertThatExceptionOfType(InvalidRequestException.class)
          .isThrownBy(() -> extract("X-Tenant: " + received(value)));
      assertThat(extract("X-Tier: " + received(value)).get("x-tier")).isNull();
    }
  }

  @Test
  void percentEncodedUtf8IsDecodedForListedAndRuleHeaders() {
    Baggage baggage = extract("baggage: x-tenant=%C3%84rzte,x-tier=%E6%97%A5%E6%9C%AC");

    assertThat(baggage.get("x-tenant")).isEqualTo("Ärzte");
    assertThat(baggage.get("x-tier")).isEqualTo("日本");
  }

  @Test
  void credentialsAreOnlyPropagatedAsDigests() {
    RuleHeader digest = new RuleHeader(HeaderDigest.of("secret"), true);
    assertThat(extract("Authorization: secret", "X-Key: secret").ruleHeaders())
        .isEqualTo(Map.of("authorization", digest, "x-key", digest));
    assertThat(extract("Authorization: ").forRule("authorization")).isEmpty();
  }

  @Test
  void ruleDoesNotEnableHeadersThatAffectEveryService() {
    assertThat(extract("Mesh-Fault: invalid", "Mesh-Mirror: canary")).isSameAs(Baggage.EMPTY);
  }

  @Test
  void ruleOnBaggageHeaderDoesNotHideItsEntries() {
    Baggage baggage =
        BaggageHeaders.extract(
            List.of(RawHeader.create("baggage", "x-tenant=acme")),
            new PropagatedNames(Set.of("x-tenant"), Set.of("baggage"), ""));

    assertThat(baggage.get("x-tenant")).isEqualTo("acme");
    assertThat(baggage.forRule("baggage")).isEqualTo("x-tenant=acme");
  }

  /** Returns a UTF-8 header value as the HTTP server reads it, with one character per byte. */
  private static String received(String value) {
    return new String(value.getBytes(UTF_8), ISO_8859_1);
  }

  private static Baggage extract(String... headers) {
    List<HttpHeader> raw =
        Arrays.stream(headers)
            .map(line -> line.split(": ", 2))
            .<HttpHeader>map(parts -> RawHeader.create(parts[0], parts[1]))
            .filter(header -> BaggageHeaders.isRelevant(header, PROPAGATED_KEYS))
            .toList();
    return BaggageHeaders.extract(raw, PROPAGATED_KEYS);
  }
}
