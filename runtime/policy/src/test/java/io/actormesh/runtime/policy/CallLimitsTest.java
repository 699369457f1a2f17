package io.actormesh.runtime.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.router.CallAttribute;
import io.actormesh.router.traffic.CallMatch;
import io.actormesh.runtime.config.ConfigurationException;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.policy.CallLimit.At;
import io.actormesh.runtime.policy.CallLimit.Most;
import io.actormesh.throttle.Rate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the parsing and validation of {@code throttle.limits} and related throttle settings. */
class CallLimitsTest {

  private static final String LIMITS =
      """
      [
        { name = exports, at = service, when { operation = export }, in-flight = 4 }
        { name = search, when { route = "GET /search", group = "zone:eu-1" }, key = client, rate = 5 }
        { name = free, when { "header:X-Tier" = free }, key = identity, rate = 9, burst = 2, shadow = on }
      ]
      """;

  private static CallAttribute attribute(String text) {
    return CallAttribute.parse(text).orElseThrow();
  }

  private static ConfiguredPolicies policies(String limits) {
    Config policies =
        ConfigFactory.parseString("actormesh.services.shop.throttle { limits = " + limits + " }");
    ConfiguredPolicies read =
        ConfiguredPolicies.load(
            policies.withFallback(ConfigFactory.parseResources("reference.conf")).resolve());
    read.exposes("shop", Map.of(), Set.of("GET /search", "POST /shop/export"));
    read.register(
        "shop",
        List.of(OperationDefaults.of("shop", "export"), OperationDefaults.of("shop", "search")));
    return read;
  }

  @Test
  void parsesConditionsKeysAndThresholds() {
    assertThat(policies(LIMITS).of("shop").current().throttle().limits())
        .containsExactly(
            new CallLimit(
                "exports",
                At.SERVICE,
                new CallMatch(Map.of(attribute("operation"), Set.of("export"))),
                Set.of(),
                Optional.empty(),
                new Most.InFlight(4),
                false),
            new CallLimit(
                "search",
                At.CALLER,
                new CallMatch(Map.of(), Set.of("zone:eu-1")),
                Set.of("GET /search"),
                Optional.of(new CallLimit.Key(Optional.empty())),
                new Most.Calls(Rate.perSecond(5).withBurst(5)),
                false),
            new CallLimit(
                "free",
                At.CALLER,
                new CallMatch(Map.of(attribute("header:x-tier"), Set.of("free"))),
                Set.of(),
                Optional.of(new CallLimit.Key(Optional.of(attribute("identity")))),
                new Most.Calls(Rate.perSecond(9).withBurst(2)),
                true));
  }

  @Test
  void headersUsedByLimitsArePropagated() {
    assertThat(policies(LIMITS).headers()).containsExactly("x-tier");
  }

  @Test
  void renderedLimitsRoundTrip() {
    ConfiguredPolicies policies = policies(LIMITS);
    Object rendered = policies.effective("shop").toMap();
    ServicePolicy policy = policies.of("shop").current();
    policies.publish("shop", policy);
    assertThat(policies.effective("shop").toMap()).isEqualTo(rendered);
  }

  @Test
  void documentedExamplesAreValid() throws IOException {
    String pages =
        Files.readString(Path.of("../../docs/how-to/load-shedding.md"))
            + Files.readString(Path.of("../../docs/how-to/rate-limiting.md"));
    String blocks =
        Pattern.compile("```hocon\n(.*?)```", Pattern.DOTALL)
            .matcher(pages)
            .results()
            .map(block -> block.group(1))
            .collect(Collectors.joining("\n"));
    Config reference = ConfigFactory.parseResources("reference.conf");
    ConfiguredPolicies policies =
        ConfiguredPolicies.load(
            ConfigFactory.parseString(blocks).withFallback(reference).resolve());
    ServicePolicy.Throttle throttle = policies.of("stock").current().throttle();
    assertThat(throttle.limits()).hasSize(4);
    assertThat(throttle.weights()).isEqualTo(new CallerWeights(Map.of("checkout", 4)));
  }

  @Test
  void weightsMatchIdentitiesServicesAndIngresses() {
    ConfiguredPolicies policies =
        policies(
            "[], weights = [{ caller = [ann, stock], weight = 3 }, { caller = ingress, weight = 2"
                + " }]");
    CallerWeights weights = policies.of("shop").current().throttle().weights();
    assertThat(weights.of("ann", "basket")).isEqualTo(3);
    assertThat(weights.of("bob", "stock")).isEqualTo(1);
    assertThat(weights.of(null, "stock")).isEqualTo(3);
    assertThat(weights.of(null, "ingress@node-1")).isEqualTo(2);
    policies.publish("shop", policies.of("shop").current());
    assertThat(policies.of("shop").current().throttle().weights()).isEqualTo(weights);

    ConfigurationException exception =
        catchThrowableOfType(
            ConfigurationException.class,
            () ->
                policies(
                    "[], weights = [{ caller = [a, b], weight = 1 }, { caller = a, weight = 2 }]"));
    assertThat(exception).hasMessageContaining("a is listed more than once");
  }

  @Test
  void rejectsQuotaForUnknownRoute() {
    String quota = "[], quota = [{ name = all, rate = 1, when { route = \"GET /serch\" } }]";
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> policies(quota));
    assertThat(exception)
        .hasMessageContaining("quota[0].when")
        .hasMessageContaining("GET /search?");
  }

  @Test
  void rejectsQuotaKeyedByClient() {
    String quota = "[], quota = [{ name = each, rate = 1, key = client }]";
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> policies(quota));
    assertThat(exception)
        .hasMessageContaining("quota[0].key")
        .hasMessageContaining("Set key = identity");
  }

  @ParameterizedTest
  @CsvSource({
    "'{ name = b, rate = 1, when { operation = exprt } }', 3",
    "'{ name = b, rate = 0 }', 3",
    "'{ name = b }', 3",
    "'{ name = b,\n rate = 1, when { route = \"GET /serch\" } }', 4"
  })
  void reportsLineOfInvalidLimit(String second, int line) {
    String limits = "[\n{ name = a, rate = 1 }\n" + second + "]";
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> policies(limits));
    assertThat(exception.findings())
        .singleElement()
        .extracting(Finding::origin)
        .asString()
        .endsWith(":" + line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [{ name = a }]                                             | [0].rate      | requires rate or in-flight
          [{ name = a, rate = 1, in-flight = 1 }]                    | [0].in-flight | cannot be set in the same limit
          [{ name = a, in-flight = 1, burst = 2 }]                   | [0].burst     | burst does not apply
          [{ name = a, in-flight = 0 }]                              | [0].in-flight | 1 to 1000000
          [{ rate = 1 }]                                             | [0].name      | missing required setting
          [{ name = A, rate = 1 }]                                   | [0].name      | lowercase letters
          [{ name = a, rate = 1 }, { name = a, in-flight = 1 }]      | [1].name      | duplicate limit name
          [{ name = a, rate = 1, key = colour }]                     | [0].key       | client, identity
          [{ name = a, rate = 1, when { colour = x } }]              | [0].when.colour | route, group
          [{ name = a, rate = 1, when { group = x } }]               | [0].when      | unknown group x
          [{ name = a, rate = 1, when { operation = exprt } }]       | [0].when      | Did you mean export?
          [{ name = a, rate = 1, when { route = "GET /serch" } }]    | [0].when      | Did you mean GET /search?
          [{ name = a, rate = 1, at = servce }]                      | [0].at        | Did you mean service?
          [{ name = a, rate = 1, at = service, when { route = "*" } }] | [0].at      | route condition
          [{ name = a, rate = 1, at = service, key = "argument:x" }] | [0].at        | argument attribute
          [{ name = a, rate = 1, wen { operation = export } }]       | [0].wen       | Did you mean
          """)
  void reportsInvalidLimitWithPath(String limits, String path, String text) {
    ConfigurationException exception =
        catchThrowableOfType(ConfigurationException.class, () -> policies(limits));
    assertThat(exception.findings()).hasSize(1);
    assertThat(exception.findings().get(0).path())
        .isEqualTo("actormesh.services.shop.throttle.limits" + path);
    assertThat(exception.getMessage()).contains(text);
  }
}
