package io.actormesh.runtime.node.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the startup checks of the access rules of an exposed service. */
class AccessFindingsTest {

  sealed interface Stock {}

  record Level(ActorRef<Integer> replyTo) implements Stock {}

  record Take(ActorRef<Integer> replyTo) implements Stock {}

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          default = deny                                             | 1
          rules = [{ allow = ["service:users"] }]                    | 1
          rules = [{ allow = ["service:users"], operations = [take] }] | 0
          default = deny, rules = [{ allow = [ingress] }]            | 0
          default = deny, rules = [{ allow = ["identity:ann"] }]     | 0
          default = deny, dry-run = on                               | 0
          """)
  void warnsIfIngressIsDeniedEveryExposedOperation(String access, int warnings) {
    assertThat(validate("actormesh.services.stock.access { " + access + " }"))
        .filteredOn(finding -> finding.toString().contains("{ allow = [ingress] }"))
        .hasSize(warnings);
  }

  @Test
  void rulesOutsideActormeshAreAnError() {
    assertThatThrownBy(() -> validate("services.stock.access.rules = [{ deny = [ingress] }]"))
        .hasMessageContaining("Did you mean actormesh.services?");
  }

  private static List<Finding> validate(String settings) {
    return MeshNode.builder()
        .config(ConfigFactory.parseString("actormesh.ingress.port = 0\n" + settings))
        .expose(ServiceContract.of("stock", Stock.class))
        .validate();
  }
}
