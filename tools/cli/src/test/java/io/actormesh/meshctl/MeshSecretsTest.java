package io.actormesh.meshctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MeshSecretsTest {

  private static final String SECRET = "0123456789abcdef".repeat(4);

  @Test
  void noneMeansNoSecret() {
    assertThat(token(Map.of("MESH_SECRET", "none"))).isEmpty();
    assertThat(token(Map.of("MESH_SECRET_FILE", "none"))).isEmpty();
  }

  @Test
  void usesTheVariableIfTheFileIsDisabled() {
    assertThat(token(Map.of("MESH_SECRET", SECRET, "MESH_SECRET_FILE", "none")))
        .isPresent()
        .isEqualTo(token(Map.of("MESH_SECRET", SECRET)));
  }

  private static Optional<String> token(Map<String, String> environment) {
    return MeshSecrets.of(environment).map(MeshSecrets::adminToken);
  }
}
