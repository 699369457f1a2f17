package io.actormesh.grpc.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.grpc.testkit.ProtoSchema;
import io.actormesh.runtime.contract.FormerName;
import io.actormesh.runtime.contract.ProtoNumber;
import io.actormesh.runtime.contract.ServiceContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients that were generated before a field or an enum constant was renamed. */
class RenamedFieldsTest {

  sealed interface Published {
    record Save(String name, Published.Kind kind, ActorRef<Published.Item> replyTo)
        implements Published {}

    record Item(String text, Map<String, Integer> sizes) {}

    enum Kind {
      BOOK
    }
  }

  sealed interface Numbered {
    record Save(
        @ProtoNumber(296166939) String title,
        Published.Kind kind,
        Optional<String> added,
        ActorRef<Article> replyTo)
        implements Numbered {}

    record Article(
        @FormerName("text") @ProtoNumber(398253691) String body, Map<String, Integer> sizes) {}
  }

  sealed interface Unnumbered {
    record Save(
        @FormerName("name") String title, Unnumbered.Kind kind, ActorRef<Unnumbered.Item> replyTo)
        implements Unnumbered {}

    record Item(String body, Map<String, Long> sizes) {}

    enum Kind {
      @FormerName("BOOK")
      VOLUME
    }
  }

  sealed interface Reserved {
    record Save(@ProtoNumber(19_000) String name) implements Reserved {}
  }

  sealed interface Explicit {
    record Save(Choice choice) implements Explicit {}

    sealed interface Choice {}

    @ProtoNumber(7)
    record Paint(Color color) implements Choice {}

    enum Color {
      @ProtoNumber(3)
      RED
    }
  }

  private final SchemaClient<Published> old = SchemaClient.of("shop", Published.class);
  private final byte[] request = old.encode("Save", "name: 'a' kind: KIND_BOOK");

  @Test
  void declaredNumberServesOldClientsInBothDirections() {
    SchemaClient<Numbered> server = SchemaClient.of("shop", Numbered.class);
    byte[] reply = server.method("Save").encodeReply(new Numbered.Article("b", Map.of()), 0);

    assertThat(server.decode("Save", request)).hasFieldOrPropertyWithValue("title", "a");
    assertThat(SchemaClient.text(old.parseReply("Save", reply))).isEqualTo("text: \"b\"");
    assertThat(server.schema.warnings()).isEmpty();
  }

  @Test
  void formerNameIsReadAndReportedButChangesNoNumber() {
    SchemaClient<Unnumbered> server = SchemaClient.of("shop", Unnumbered.class);

    assertThat(server.decode("Save", request))
        .hasFieldOrPropertyWithValue("title", "a")
        .hasFieldOrPropertyWithValue("kind", Unnumbered.Kind.VOLUME);
    assertThat(server.schema.protoText()).contains("title = " + FieldNumbers.of("title"));
    assertThat(server.schema.warnings())
        .hasSize(2)
        .anySatisfy(
            warning -> assertThat(warning).contains("Save.title", "@ProtoNumber(296166939)"));
  }

  @Test
  void subtypesAndConstantsCanDeclareValidNumbers() {
    assertThat(SchemaClient.of("shop", Explicit.class).schema.protoText())
        .contains("paint = 7;", "COLOR_RED = 3;");
    assertThatThrownBy(() -> SchemaClient.of("shop", Reserved.class))
        .hasMessageContainingAll("Save.name", "19000");
  }

  @Test
  void testKitComparesAContractWithThePublishedFile(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("shop.proto");
    ProtoSchema.of(ServiceContract.of("shop", Published.class)).writeTo(file);
    ProtoSchema compatible = ProtoSchema.of(ServiceContract.of("shop", Numbered.class));

    compatible.assertCanServe(file);
    assertThatThrownBy(
            () -> ProtoSchema.of(ServiceContract.of("shop", Unnumbered.class)).assertCanServe(file))
        .hasMessageContainingAll(
            "SaveRequest.name = 296166939", "Item.text", "KIND_BOOK", "int32 to");
    assertThatThrownBy(
            () -> ProtoSchema.of(ServiceContract.of("store", Published.class)).assertCanServe(file))
        .hasMessageContaining("shop.v1.Shop/Save");
    assertThatThrownBy(() -> compatible.assertCanServe(Files.writeString(file, "Not Found")))
        .hasMessageContaining("no method");
  }
}
