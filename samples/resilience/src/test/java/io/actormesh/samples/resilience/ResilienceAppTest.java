package io.actormesh.samples.resilience;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ResilienceAppTest {

  @Test
  void configurationAllowsRetriesOfFailedCalls() {
    var policies = ConfiguredPolicies.load(ConfigFactory.load());
    var policy = policies.of(ResilienceApp.CONTRACT.name()).current().operation("ask");
    assertThat(policy.idempotent()).isTrue();
    assertThat(policy.retry().failures()).isTrue();
  }

  @Test
  @Tag("full")
  void callsSucceedUntilNoInstanceRemains() {
    List<String> lines = run();

    assertThat(lines).hasSize(4);
    assertThat(lines.get(0)).matches("all nodes healthy: \\{a=\\d+, b=\\d+, c=\\d+}");
    assertThat(lines.subList(1, 3)).noneMatch(line -> line.contains("MESH-"));
    assertThat(lines.get(2)).contains("c, attempt 2=").doesNotContain("{b", " b");
    assertThat(lines.get(3)).isEqualTo("b and c have crashed: {MESH-NO-ROUTE=10}");
  }

  private static List<String> run() {
    PrintStream originalOut = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      ResilienceApp.main(new String[0]);
    } finally {
      System.setOut(originalOut);
    }
    return output.toString(UTF_8).lines().filter(line -> line.endsWith("}")).toList();
  }
}
