package io.actormesh.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.controller.OtherMesh;
import io.actormesh.runtime.controller.PolicyArchive;
import io.actormesh.state.connection.Connections;
import io.actormesh.state.sql.Jdbc;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PolicyRowsTest {

  private final StateSettings settings =
      new StateSettings(
          "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
          "",
          "",
          Path.of("unused"),
          1,
          true);

  private PolicyArchive archive(String mesh, boolean secured) {
    return new JdbcStateStore().policies(settings, new PolicyArchive.Owner(mesh, false, secured));
  }

  @Test
  void laterRevisionWins() {
    try (PolicyArchive archive = archive("shop", true)) {
      assertThat(archive.orders()).isEmpty();

      archive.write("cart", 1, "first");
      archive.write("cart", 3, "third");
      archive.write("cart", 2, "second");

      assertThat(archive.orders()).isEqualTo(Map.of("cart", 3L));
      assertThat(archive.read("cart")).contains("third");
    }
  }

  @Test
  void meshOnLoopbackSharesNoPoliciesWithASecuredMeshOfItsName() {
    try (PolicyArchive production = archive("shop", true);
        PolicyArchive laptop = archive("shop", false)) {
      production.write("cart", 1, "deny");
      assertThat(laptop.orders()).isEmpty();
      assertThat(laptop.otherMeshes()).isEmpty();

      laptop.write("cart", 2, "allow");

      assertThat(production.read("cart")).contains("deny");
      assertThat(production.otherMeshes()).map(OtherMesh::name).containsExactly("shop@loopback");
    }
  }

  @Test
  void rejectedNodeWritesNoPolicy() {
    JdbcStateStore store = new JdbcStateStore();
    try (PolicyArchive rejected =
            store.policies(settings, new PolicyArchive.Owner("shop", false, true));
        PolicyArchive other = archive("shop", true)) {
      rejected.write("cart", 1, "deny");

      store.revoke();

      // The first write finds its connection closed, and the second opens another one.
      assertThatThrownBy(() -> rejected.write("cart", 2, "allow"))
          .hasMessageContaining("Failed to access");
      assertThatThrownBy(() -> rejected.write("cart", 2, "allow")).hasMessageContaining("rejected");
      assertThat(other.read("cart")).contains("deny");
    }
  }

  @Test
  void rowOfALaterFormatIsRejected() throws SQLException {
    try (PolicyArchive archive = archive("shop", true);
        Connection connection = Connections.open(JdbcStateStore.url(settings), settings)) {
      archive.write("cart", 1, "deny");
      Jdbc.update(connection, "UPDATE actormesh_reminder SET message_type = '2/policy'");

      assertThatThrownBy(archive::orders).hasMessageContaining("Upgrade this node");
    }
  }
}
