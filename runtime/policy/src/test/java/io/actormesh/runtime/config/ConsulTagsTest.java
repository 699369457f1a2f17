package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsulTagsTest {

  @Test
  void keyValueTagsBecomeNodeLabels() {
    assertThat(labels("consul.tags = [web, \"tier=gold\", \"a=b=c\", \"no label=x\"]"))
        .isEqualTo(Map.of("tier", "gold", "a", "b=c"));
    assertThat(labels("consul.tags = [\"tier=gold\"], node.labels.tier = silver"))
        .isEqualTo(Map.of("tier", "silver"));
  }

  private static Map<String, String> labels(String actormesh) {
    Config config =
        ConfigFactory.parseString("actormesh { " + actormesh + " }")
            .withFallback(ConfigFactory.load());
    return NodeSettings.load(config, Map.of()).node().labels();
  }
}
