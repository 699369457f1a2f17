package io.actormesh.runtime.ingress.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.IngressSecurity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiKeysTest {

  private static final String CI = "ci " + "a".repeat(64) + "\n";
  private static final String OPS = "ops " + "b".repeat(64) + "\n";

  private Path file;
  private ApiKeys keys;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    file = Files.writeString(folder.resolve("keys"), CI);
    keys =
        ApiKeys.open(
            new IngressSecurity.ApiKeys(
                "X-API-Key", Map.of(), Optional.of(file), Duration.ofSeconds(5)));
  }

  @Test
  void partlyWrittenFileRevokesNoKey() throws IOException {
    for (String written : new String[] {"", OPS, OPS + CI}) {
      Files.writeString(file, written);
      keys.refresh();
      assertThat(keys.table().containsIdentity("ci")).isTrue();
    }
    keys.refresh();
    assertThat(keys.table().containsIdentity("ops")).isTrue();
  }

  @Test
  void fileThatStaysEmptyRevokesAllKeys() throws IOException {
    Files.writeString(file, "");
    keys.refresh();
    keys.refresh();
    assertThat(keys.table().containsIdentity("ci")).isFalse();
  }
}
