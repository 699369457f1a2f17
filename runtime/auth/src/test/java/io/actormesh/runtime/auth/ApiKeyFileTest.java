package io.actormesh.runtime.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.secrets.CredentialFile;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ApiKeyFileTest {

  private static ApiKeyTable.Entry parse(String roles) throws IOException {
    var file = new CredentialFile(Path.of("keys"), "ci " + "a".repeat(64) + " " + roles);
    return ApiKeyFile.parse(file, file.lines().get(0));
  }

  @Test
  void commentGrantsNoRole() throws IOException {
    assertThat(parse("#reports,admin").roles()).isEmpty();
    assertThat(parse("reports # and admin").roles()).containsExactly("reports");
    assertThatThrownBy(() -> parse("reports,#write,admin")).hasMessageContaining("keys:1");
  }
}
