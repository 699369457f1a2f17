package io.actormesh.runtime.ingress.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.membership.secrets.CredentialFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApiKeyFileTest {

  private static List<ApiKeyTable.Entry> parse(String roles) throws IOException {
    return ApiKeyFile.parse(
        new CredentialFile(Path.of("keys"), "ci " + "a".repeat(64) + " " + roles));
  }

  @Test
  void commentGrantsNoRole() throws IOException {
    assertThat(parse("#reports,admin").get(0).roles()).isEmpty();
    assertThat(parse("reports # and admin").get(0).roles()).containsExactly("reports");
    assertThatThrownBy(() -> parse("reports,#write,admin")).hasMessageContaining("keys:1");
  }
}
