package io.actormesh.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StateSettingsTest {

  private static StateSettings settingsWithUrl(String url) {
    return new StateSettings(url, "shop", "secret", Path.of("state"), 10, false);
  }

  @Test
  void toStringOmitsPassword() {
    assertThat(settingsWithUrl("jdbc:postgresql://db:5432/shop?password=secret"))
        .hasToString("jdbc:postgresql://db:5432/shop");
    assertThat(settingsWithUrl("jdbc:sqlserver://db;databaseName=shop;password=secret"))
        .hasToString("jdbc:sqlserver://db");
  }
}
