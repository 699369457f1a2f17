package io.actormesh.samples.overload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OverloadAppTest {

  @Test
  void configurationLimitsConcurrentPayments() {
    var policies = ConfiguredPolicies.load(ConfigFactory.load());
    var policy = policies.of(OverloadApp.BOX_OFFICE.name()).current();
    assertThat(policy.throttle().instanceInFlight()).isEqualTo(4);
  }

  @Test
  @Tag("full")
  void servesCallsAtAnyLoadAndPrefersHighPriority() {
    List<String> lines = run();

    assertThat(lines).hasSize(5).allMatch(line -> line.contains("sold="));
    // On a busy machine, a few calls may miss their deadline.
    assertThat(lines.get(0)).matches("50 calls/s: .*sold=(9\\d|100)}");
    assertThat(lines)
        .anyMatch(line -> line.matches("20 calls/s with high priority: .*sold=(3[5-9]|40)}"));
    assertThat(lines.get(1)).startsWith("500 calls/s: {MESH-OVERLOADED=");
    assertThat(lines.get(4)).contains("{MESH-RATE-LIMIT=");
  }

  private static List<String> run() {
    PrintStream originalOut = System.out;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      OverloadApp.main(new String[0]);
    } finally {
      System.setOut(originalOut);
    }
    return output.toString(UTF_8).lines().filter(line -> line.endsWith("}")).toList();
  }
}
