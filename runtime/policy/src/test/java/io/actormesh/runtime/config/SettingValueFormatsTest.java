package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests alternative spellings of node settings. Each spelling is either accepted as equivalent or
 * rejected with a suggestion.
 */
class SettingValueFormatsTest {

  private static final Config REFERENCE = ConfigFactory.parseResources("reference.conf");

  private static final String SAMPLE =
      """
      actormesh {
        profile = dev
        node { name = a, version = "1.10", labels { tier = "007" } }
        drain.quiet-period = 60 s
        ingress {
          port = 8081
          http2 = off
          max-body = 2 MiB
          trusted-proxies = ["10.0.0.0/8", "fd00::/8"]
          cors.origins = ["https://shop.test"]
        }
      }
      """;

  private static final NodeSettings EXPECTED = read(SAMPLE, Map.of());

  private static NodeSettings read(String text, Map<String, String> environment) {
    return NodeSettings.load(
        ConfigFactory.parseString(text).withFallback(REFERENCE).resolve(), environment);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "60 s | 1 min",
        "60 s | 1min",
        "60 s | \"1 Minute\"",
        "60 s | 60000ms",
        "off | Off",
        "off | false",
        "off | \" no \"",
        "8081 | \"8081\"",
        "2 MiB | 2048KiB",
        "2 MiB | 2097152",
        "2 MiB | 2 mib",
        "\"1.10\" | 1.10",
        "\"007\" | 007",
        "[\"10.0.0.0/8\", \"fd00::/8\"] | \"10.0.0.0/8, fd00::/8,\"",
        "[\"https://shop.test\"] | \"HTTPS://Shop.test/\"",
        "'name = a' | 'name = b, name = a'",
        "' = ' | ': '",
      })
  void acceptsEquivalentSpellings(String from, String to) {
    assertThat(SAMPLE).contains(from);
    assertThat(read(SAMPLE.replace(from, to), Map.of())).isEqualTo(EXPECTED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"8081", " 8081 ", "\"8081\"", "'8081'", "8081\r"})
  void variablesMayHaveQuotesAndSurroundingWhitespace(String port) {
    String without = SAMPLE.replace("port = 8081", "");
    assertThat(read(without, Map.of("MESH_HTTP_PORT", port)).ingress().port())
        .isEqualTo(EXPECTED.ingress().port());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "60 s | 60 | a duration with a unit",
        "60 s | \"1,5 s\" | Did you mean 1500 ms?",
        "off | 0 | expected: on or off",
        "2 MiB | 2 MB2 | a size",
        "2 MiB | 2mb | Did you mean 2 MiB?",
        "8081 | \"8,081\" | an integer",
        "max-body | maxBody | Did you mean actormesh.ingress.max-body?",
        "profile = dev | profile = Dev | Did you mean dev?",
        "fd00::/8 | '' | a CIDR range",
      })
  void rejectsAmbiguousSpellingWithSuggestion(String from, String to, String expectedMessage) {
    assertThat(SAMPLE).contains(from);
    assertThatThrownBy(() -> read(SAMPLE.replace(from, to), Map.of()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContaining(expectedMessage);
  }
}
