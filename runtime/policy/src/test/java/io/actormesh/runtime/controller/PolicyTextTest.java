package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyTextTest {

  @Test
  void equalSettingsHaveSameCanonicalText() {
    String hocon = "deadline = 2 s # soon\nthrottle.queue = 10";
    String json = "{\"throttle\":{\"queue\":10},\"deadline\":\"2 s\"}";
    assertThat(canonical(hocon)).isEqualTo(canonical(json));
    assertThat(canonical("")).isEmpty();
  }

  @Test
  void expandsDottedKeysInJson() {
    assertThat(
            canonical(
                """
                {"throttle":{"rate":5},"throttle.queue":200,"operations.greet.deadline":"2 s",
                 "operations":{"a.b":{"retry.backoff":"1 s"}},
                 "routes":[{"when":{"argument:customer.id":1},"to":"zone:eu.1"}]}\
                """))
        .isEqualTo(
            canonical(
                """
                throttle { rate = 5, queue = 200 }
                operations { greet.deadline = 2 s, "a.b".retry.backoff = 1 s }
                routes = [{ when { "argument:customer.id" = 1 }, to = "zone:eu.1" }]\
                """));
    assertThat(PolicyText.merge(PolicyText.parse("{\"deadline\":null}"), config("deadline = 1 s")))
        .isEqualTo(config(""));
    assertThatThrownBy(() -> PolicyText.parse("{\"a.b\":1,\"a\":{\"b\":2}}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("a.b is set twice");
  }

  @Test
  void preservesStringsThatLookLikeNumbers() {
    Config kept =
        config(canonical("to = 1.10, tier = 007, commit = 6478e18, rate = 60, share = 0.5"));
    assertThat(kept.getString("to")).isEqualTo("1.10");
    assertThat(kept.getString("tier")).isEqualTo("007");
    assertThat(kept.getString("commit")).isEqualTo("6478e18");
    assertThat(kept.getValue("rate").unwrapped()).isEqualTo(60);
    assertThat(kept.getValue("share").unwrapped()).isEqualTo(0.5);
  }

  private static Config config(String text) {
    return ConfigFactory.parseString(text);
  }

  @Test
  void patchReplacesAddsAndRemovesKeys() {
    String patched =
        PolicyText.canonical(
            PolicyText.merge(
                PolicyText.parse("deadline = null, throttle { queue = 5, caller-in-flight = 7 }"),
                PolicyText.parse("deadline = 1 s, throttle { queue = 1, queue-bytes = 1 MiB }")));
    assertThat(patched)
        .isEqualTo(canonical("throttle { queue = 5, caller-in-flight = 7, queue-bytes = 1 MiB }"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"include file(\"%s\")", "include \"%s\"", "include url(\"file:%s\")"})
  void rejectsIncludes(String include, @TempDir Path home) throws Exception {
    Path secret = Files.writeString(home.resolve("secret.conf"), "deadline = 7 s");
    assertThatThrownBy(() -> PolicyText.parse(include.formatted(secret)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("is not allowed in policies");
  }

  @Test
  void rejectsSubstitutions() {
    assertThatThrownBy(() -> PolicyText.parse("deadline = ${PATH}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Substitutions");
  }

  @Test
  void rejectsSyntaxErrorWithLineNumber() {
    assertThatThrownBy(() -> PolicyText.parse("deadline = 1 s\n}"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("2");
  }

  private static String canonical(String text) {
    return PolicyText.canonical(PolicyText.parse(text));
  }

  @Test
  void carriageReturnEndsAComment() {
    assertThat(PolicyText.parse("# Note\rdeadline = 2 s").getString("deadline")).isEqualTo("2 s");
  }
}
