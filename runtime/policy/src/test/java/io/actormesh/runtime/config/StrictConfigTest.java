package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StrictConfigTest {

  private final Findings findings = new Findings();

  @ParameterizedTest
  @CsvSource({
    "15 s, PT15S",
    "200ms, PT0.2S",
    "1 minute, PT1M",
    "1 min, PT1M",
    "90sec, PT90S",
    "0 s, PT0S"
  })
  void parsesDurationWithUnit(String text, Duration expected) {
    assertThat(read("d = \"" + text + "\"").duration("d", Duration.ZERO, Duration.ofHours(1)))
        .isEqualTo(expected);
    assertThat(findings.list()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"15", "\"15\"", "soon", "[1]", "{}", "on", "-1 s"})
  void rejectsInvalidDuration(String text) {
    Duration placeholder = read("d = " + text).duration("d", Duration.ZERO, Duration.ofHours(1));

    assertThat(placeholder).isEqualTo(Duration.ZERO);
    assertThat(findings.list()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"'1,5 hrs', 5400 s", "512KB, 512 KiB", "1mb, 1 MiB"})
  void rejectsMisspelledUnitWithSuggestion(String written, String suggestion) {
    if (suggestion.endsWith("B")) {
      read("v = \"" + written + "\"").bytes("v", 1, 1 << 30);
    } else {
      read("v = \"" + written + "\"").duration("v", Duration.ZERO, Duration.ofHours(2));
    }
    assertThat(findings.list())
        .singleElement()
        .satisfies(found -> assertThat(found.fix()).startsWith("Did you mean " + suggestion + "?"));
  }

  @ParameterizedTest
  @CsvSource({"4 MiB, 4194304", "1k, 1024", "2048, 2048"})
  void parsesSizeWithOptionalUnit(String text, long expected) {
    assertThat(read("b = " + text).bytes("b", 1, 1 << 30)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"4, true", "\"4\", true", "4.5, false", "four, false", "11, false"})
  void acceptsOnlyIntegersInRange(String text, boolean valid) {
    assertThat(read("i = " + text).integer("i", 1, 10)).isEqualTo(valid ? 4 : 1);
    assertThat(findings.list()).hasSize(valid ? 0 : 1);
  }

  @Test
  void invalidChoiceSuggestsNearestValue() {
    StrictConfig section = read("c = krio");

    assertThat(section.choice("c", Map.of("cbor", 1, "kryo", 2))).isNotNull();
    assertThat(findings.list())
        .singleElement()
        .asString()
        .contains(
            "test.c (application.conf:1)", "\"krio\"", "one of cbor, kryo", "Did you mean kryo?");
  }

  @Test
  void keyInWrongSectionSuggestsCorrectPath() {
    StrictConfig section = read("max-body = 1, ingress { max-body = 2 }");
    assertThat(section.integer("ingress.max-body", 1, 10)).isEqualTo(2);
    section.rejectUnknownKeys();

    assertThat(findings.list())
        .singleElement()
        .satisfies(f -> assertThat(f.path()).isEqualTo("test.max-body"))
        .satisfies(f -> assertThat(f.fix()).isEqualTo("Did you mean test.ingress.max-body?"));
  }

  @Test
  void reportsUnknownSectionOnce() {
    StrictConfig section = read("ok = 1\nzoo {\n  lion = 1\n  ape = 2\n}");
    assertThat(section.integer("ok", 1, 10)).isEqualTo(1);
    section.rejectUnknownKeys();

    assertThat(findings.list())
        .singleElement()
        .asString()
        .contains("test.zoo (application.conf:4)", "unknown key", "Valid keys in this section: ok");
  }

  @Test
  void ignoresUnknownKeysFromReferenceConf() {
    Config reference =
        ConfigFactory.parseResources("reference.conf").getConfig("actormesh").atPath("test.of");
    StrictConfig.of(reference, "test", findings).rejectUnknownKeys();
    assertThat(findings.list()).isEmpty();

    Config overridden = ConfigFactory.parseString("test.of.typo = 1").withFallback(reference);
    StrictConfig.of(overridden, "test", findings).rejectUnknownKeys();
    assertThat(findings.list()).hasSize(1);
  }

  @Test
  void preservesStringsThatLookLikeNumbers() {
    StrictConfig section =
        read("v = 1.10, l { commit = 6478e18, tier = 007 }, n = 2.0, q = \"2.0\"");
    assertThat(section.string("v", TextRule.LINE)).isEqualTo("1.10");
    assertThat(section.stringMap("l", TextRule.LABEL, TextRule.LABEL_VALUE))
        .isEqualTo(Map.of("commit", "6478e18", "tier", "007"));
    assertThat(section.integer("n", 1, 10)).isEqualTo(2);
    assertThat(section.integer("q", 1, 10)).isEqualTo(2);
    assertThat(findings.list()).isEmpty();
  }

  @Test
  void quotesKeyWithDots() {
    read("\"a.b\" = 1").rejectUnknownKeys();

    assertThat(findings.list())
        .singleElement()
        .satisfies(f -> assertThat(f.path()).isEqualTo("test.\"a.b\""));
  }

  @Test
  void originPointsToOverridingFile(@TempDir Path directory) throws IOException {
    Path overriding = Files.writeString(directory.resolve("prod.conf"), "\n\ntest { a = x }\n");
    Path fallback = Files.writeString(directory.resolve("base.conf"), "test { a = y, b = z }\n");
    Config config =
        ConfigFactory.parseFile(overriding.toFile())
            .withFallback(ConfigFactory.parseFile(fallback.toFile()));
    StrictConfig section = StrictConfig.of(config, "test", findings);

    assertThat(section.integer("a", 1, 2) + section.integer("b", 1, 2)).isEqualTo(2);
    assertThat(findings.list())
        .extracting(Finding::origin)
        .containsExactly(overriding + ":3", fallback + ":1");
  }

  @Test
  void reportsSectionOfWrongTypeOnce() {
    StrictConfig section = read("s = 3");

    assertThat(section.integer("s.a", 1, 2) + section.integer("s.deep.b", 1, 2)).isEqualTo(2);
    section.rejectUnknownKeys();
    assertThat(findings.list())
        .singleElement()
        .asString()
        .contains("test.s (application.conf:1)", "invalid value 3", "a section", "test.s { ... }");
  }

  @Test
  void reportsEveryInvalidListElement() {
    List<String> texts = read("l = [ok, \"not ok\", [x]]").stringList("l", TextRule.NAME);

    assertThat(texts).containsExactly("ok");
    assertThat(findings.list()).hasSize(2);
  }

  private StrictConfig read(String text) {
    ConfigParseOptions options =
        ConfigParseOptions.defaults().setOriginDescription("application.conf");
    return StrictConfig.at("test", ConfigFactory.parseString(text, options), findings);
  }
}
