package io.actormesh.state.journal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.StoredType;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.runtime.state.StateSerializer.Serialized;
import io.actormesh.runtime.state.StoredTypeBinding;
import java.util.List;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.SerializationSetup;
import org.apache.pekko.serialization.SerializerDetails;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the writes of a durable state that a later release has stored with another field. */
class KeptFieldsTest {

  record Line(int count, String item) {}

  record Cart(List<Line> lines) {}

  record NotedLine(int count, String item, String note) {}

  record NotedCart(List<NotedLine> lines) {}

  private static ActorSystem system;
  private static KeptFields fields;

  @BeforeAll
  static void start() {
    SerializationSetup serialization =
        SerializationSetup.create(
            extended ->
                List.of(
                    SerializerDetails.create(
                        "state",
                        new StoredTypeBinding(extended, serializer(Cart.class)),
                        List.of(Cart.class))));
    BootstrapSetup local =
        BootstrapSetup.create(ConfigFactory.parseString("pekko.actor.provider = local"));
    system = ActorSystem.create("kept-fields", ActorSystemSetup.create(local, serialization));
    fields = new KeptFields(SerializationExtension.get(system));
  }

  @AfterAll
  static void stop() {
    var unused = system.terminate();
  }

  private static StateSerializer serializer(Class<?> type) {
    return new StateSerializer(StoredType.of("cart", List.of(type)));
  }

  private static Serialized stored() {
    StateSerializer later = serializer(NotedCart.class);
    NotedCart cart = new NotedCart(List.of(new NotedLine(1, "apple", "red")));
    String manifest = serializer(Cart.class).manifest(new Cart(List.of()));
    return new Serialized(manifest, later.toBinary(cart));
  }

  @Test
  void writeKeepsTheUnknownFieldOfAModifiedElement() {
    Serialized merged =
        fields.merge("cart|ann", stored(), new Cart(List.of(new Line(2, "apple")))).orElseThrow();

    assertThat(new String(merged.bytes(), ISO_8859_1)).contains("note", "red");
  }

  @Test
  void writeThatWouldEraseAnUnknownFieldFails() {
    Cart replaced = new Cart(List.of(new Line(1, "fig")));

    assertThatThrownBy(() -> fields.merge("cart|ann", stored(), replaced))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("cart|ann", "Line.note", "@JsonIgnoreProperties");
  }
}
