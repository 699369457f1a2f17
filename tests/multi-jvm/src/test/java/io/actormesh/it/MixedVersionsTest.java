package io.actormesh.it;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.it.Versions.Asker;
import io.actormesh.it.Versions.New;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.test.StartsJvms;
import io.actormesh.testkit.jvm.JvmMesh;
import io.actormesh.testkit.jvm.JvmMeshTest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests calls between a forked JVM with the old version of a protocol and the test JVM with the new
 * version.
 */
@JvmMeshTest(value = OldVersionNode.class, seeds = 1)
@Tag("extended")
@StartsJvms
class MixedVersionsTest {

  private static MeshNode upgraded;

  @BeforeAll
  static void start(JvmMesh mesh) {
    mesh.start(List.of(mesh.node("old").jvm("-Dconfig.resource=versions.conf")));
    upgraded =
        Driver.start(
            mesh,
            MeshNode.builder()
                .host(New.contract("offer-cbor"), New::create)
                .host(New.contract("offer-kryo"), New::create),
            "all",
            ConfigFactory.load("versions"));
  }

  @AfterAll
  static void stop() throws Exception {
    Driver.kill(upgraded);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quote-cbor", "quote-kryo"})
  void newVersionCallsOldVersion(String service) throws Exception {
    assertThat(price(service, Optional.empty()))
        .isEqualTo(new New.Priced("apple", Optional.empty(), 5));
    assertThatThrownBy(() -> price(service, Optional.of("EUR")))
        .hasMessageContainingAll("MESH-INCOMPATIBLE", "$.currency");
  }

  private static New.Priced price(String service, Optional<String> currency) throws Exception {
    return upgraded
        .asService()
        .client(New.contract(service))
        .<New.Priced>ask(r -> new New.Price(currency, "apple", r))
        .get(10, SECONDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"offer-cbor", "offer-kryo"})
  void oldVersionCallsNewVersion(String service) throws Exception {
    Asker.Answer reply =
        upgraded
            .asService()
            .client(Asker.CONTRACT)
            .<Asker.Answer>ask(r -> new Asker.Ask(service, "apple", r))
            .get(10, SECONDS);
    assertThat(reply.text()).isEqualTo("Priced[item=apple, cents=5]");
  }
}
