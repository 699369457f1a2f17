package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.config.IngressSecurity;
import io.actormesh.runtime.util.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiKeysTest {

  private static final String CI = "ci " + Sha256.hex("ci-key") + "\n";
  private static final String OPS = "ops " + Sha256.hex("ops-key") + "\n";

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
      assertThat(keys.table().find("ci-key")).isNotNull();
    }
    keys.refresh();
    assertThat(keys.table().find("ops-key")).isNotNull();
  }

  @Test
  void fileThatStaysEmptyRevokesAllKeys() throws IOException {
    Files.writeString(file, "");
    keys.refresh();
    keys.refresh();
    assertThat(keys.table().find("ci-key")).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"web 12ab", "// a comment"})
  void removedKeyIsRevokedAlthoughAnotherLineIsMalformed(String mistake) throws IOException {
    Files.writeString(file, mistake + "\n" + OPS);
    keys.refresh();
    keys.refresh();
    assertThat(keys.table().find("ci-key")).isNull();
    assertThat(keys.table().find("ops-key")).isNotNull();
    assertThat(keys.warning().orElseThrow()).contains("keys:1");
  }

  @Test
  void deletedFileRevokesItsKeysButKeepsTheirIdentitiesReserved() throws IOException {
    Files.delete(file);
    keys.refresh();
    keys.refresh();
    assertThat(keys.table().find("ci-key")).isNull();
    assertThat(keys.table().identities()).containsExactly("ci");
    assertThat(keys.warning().orElseThrow()).contains("revoked");

    Files.writeString(file, OPS);
    keys.refresh();
    keys.refresh();
    assertThat(keys.table().identities()).containsExactly("ops");
    assertThat(keys.warning()).isEmpty();
  }

  @Test
  void keyIsRevokedAlthoughTheFileKeepsChanging() throws IOException {
    for (int i = 0; i < 4; i++) {
      Files.writeString(file, i + OPS);
      keys.refresh();
    }
    assertThat(keys.table().find("ci-key")).isNull();
  }
}
