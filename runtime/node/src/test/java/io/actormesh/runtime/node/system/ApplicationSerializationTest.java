package io.actormesh.runtime.node.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.CompatibilityExchange;
import io.actormesh.membership.registry.ControlMessage;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.Tally;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.serialization.JSerializer;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.SerializationSetup;
import org.apache.pekko.serialization.SerializerDetails;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperFactory;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProviderSetup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class ApplicationSerializationTest {

  private static final String SETTINGS =
      """
      pekko.actor.serialization-bindings { "java.lang.Record" = jackson-cbor }
      pekko.serialization.jackson {
        serialization-features.WRAP_ROOT_VALUE = on
        deserialization-features { UNWRAP_ROOT_VALUE = on, FAIL_ON_UNKNOWN_PROPERTIES = on }
        jackson-modules = []
      }
      """;

  record Order(String orderId) {}

  @Test
  void nodeWithCustomSerializationSharesMeshWithDefaultNode() throws Exception {
    MeshNode plain = builder("").host(Tally.CONTRACT, Placement.single(), Tally::create).start();
    try {
      MeshNode custom =
          builder("127.0.0.1:" + plain.clusterPort())
              .config(ConfigFactory.parseString(SETTINGS))
              .setup(JacksonObjectMapperProviderSetup.create(new SnakeCase()))
              .setup(
                  SerializationSetup.create(
                      system ->
                          List.of(
                              SerializerDetails.create("uuid", new Uuids(), List.of(UUID.class)))))
              .start();
      try {
        var total =
            custom
                .asService()
                .client(Tally.CONTRACT)
                .<Tally.Total>ask(replyTo -> new Tally.Add("a", replyTo));
        assertThat(total.toCompletableFuture().get(30, SECONDS).value()).isEqualTo(1);
        assertJoinMessagesAreReadable(custom, plain);

        Serialization serialization = SerializationExtension.get(custom.system());
        assertThat(ControlMessageBindings.controlMessages())
            .allSatisfy(
                type ->
                    assertThat(serialization.serializerFor(type).identifier()).isEqualTo(735501));
        assertThat(serialization.serializerFor(UUID.class)).isInstanceOf(Uuids.class);
        byte[] order = serialization.serialize(new Order("7")).get();
        assertThat(new String(order, UTF_8)).contains("Order", "order_id");
        assertThat(serialization.deserialize(order, 33, Order.class.getName()).get())
            .isEqualTo(new Order("7"));
      } finally {
        custom.kill().toCompletableFuture().get(30, SECONDS);
      }
    } finally {
      plain.kill().toCompletableFuture().get(30, SECONDS);
    }
  }

  @Tag("full")
  @Test
  void everyControlMessageCanBeBoundByItsClass() {
    List<String> declared =
        new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests()).importPackages("io.actormesh").stream()
                .filter(type -> type.isAssignableTo(ControlMessage.class) && !type.isInterface())
                .map(JavaClass::getName)
                .toList();

    assertThat(ControlMessageBindings.controlMessages().map(Class::getName))
        .as("Add the top-level class of each missing message to ControlMessageBindings")
        .containsExactlyInAnyOrderElementsOf(declared);
  }

  private static void assertJoinMessagesAreReadable(MeshNode first, MeshNode second)
      throws Exception {
    for (List<MeshNode> pair : List.of(List.of(first, second), List.of(second, first))) {
      var mismatches =
          new CompatibilityExchange(pair.get(0).system())
              .mismatchesWith(Cluster.get(pair.get(1).system()).selfMember().address());
      assertThat(mismatches.toCompletableFuture().get(30, SECONDS)).isEmpty();
    }
  }

  private static MeshNodeBuilder builder(String seed) {
    return MeshNode.builder()
        .environment(
            Map.of(
                "MESH_PORT",
                "0",
                "MESH_SEEDS",
                seed,
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                "0"));
  }

  private static final class SnakeCase extends JacksonObjectMapperFactory {
    @Override
    public ObjectMapper newObjectMapper(String binding, JsonFactory factory) {
      return super.newObjectMapper(binding, factory)
          .setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
    }
  }

  private static final class Uuids extends JSerializer {
    @Override
    public int identifier() {
      return 9001;
    }

    @Override
    public boolean includeManifest() {
      return false;
    }

    @Override
    public byte[] toBinary(Object value) {
      return value.toString().getBytes(UTF_8);
    }

    @Override
    public Object fromBinaryJava(byte[] bytes, Class<?> manifest) {
      return UUID.fromString(new String(bytes, UTF_8));
    }
  }
}
