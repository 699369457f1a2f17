package io.actormesh.grpc.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.test.ModuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProtoFileTest {
  sealed interface Game {}

  record Ping(ActorRef<Pong> replyTo) implements Game {}

  /** A message without a default route, because it is also a reply. */
  record Pong() implements Game {}

  private static final Path GOLDEN = ModuleFiles.path("src/test/resources/shop.proto");
  private static final Path ACTUAL = ModuleFiles.path("target/shop.proto");

  private final ServiceSchema<Shop> shop = ServiceSchema.of(ExposedService.of(Shop.contract()));

  @Test
  void namesNumbersAndCommentsAreUnchanged() throws IOException {
    Files.writeString(ACTUAL, shop.protoText());

    assertThat(shop.protoText())
        .as("Generated clients depend on these names and numbers. The new text is in %s", ACTUAL)
        .isEqualTo(Files.readString(GOLDEN));
  }

  @Test
  void reservedNumbersAreMoved() {
    assertThat(
            IntStream.of(0, 1, 18_999, 19_000, 19_999, 20_000, (1 << 29) - 1)
                .map(number -> FieldNumbers.ofTag(number << 3)))
        .containsExactly(20_000, 1, 18_999, 39_000, 39_999, 20_000, (1 << 29) - 1);
  }

  @Test
  void operationWithoutDefaultRouteIsAMethodOnlyIfARouteDeclaresIt() {
    var game = ServiceContract.of("game", Game.class);
    var declared =
        ServiceSchema.of(
            ExposedService.of(game, http -> http.withDefaultRoutes().post("/pong", Pong.class)));

    assertThat(shop.methods()).extracting(MethodSchema::name).doesNotContain("Reset", "Subscribe");
    assertThat(declared.methods())
        .extracting(MethodSchema::path)
        .containsExactly("/game.v1.Game/Ping", "/game.v1.Game/Pong");
    assertThat(ServiceSchema.of(ExposedService.of(game)).methods()).hasSize(1);
  }

  @Test
  void reflectionDataCoversTheImportsAndSymbols() {
    assertThat(shop.fileDescriptors().keySet())
        .containsExactly(
            "web_shop/v1/web_shop.proto",
            "google/protobuf/duration.proto",
            "google/protobuf/empty.proto",
            "google/protobuf/timestamp.proto");
  }

  @Test
  void distinctOperationNamesStayDistinct() {
    assertThat(
            Stream.of("get-a", "geta", "get-1", "get1", "get--a", "get-")
                .map(Identifiers::ofWireName))
        .containsExactly("GetA", "Geta", "Get_1", "Get1", "Get_A", "Get_");
  }

  @Test
  void collidingNamesAreQualified() {
    assertThat(SchemaClient.of("import", AwkwardNames.class).schema.protoText())
        .contains(
            "message SalesItem {",
            "message StockItem {",
            "message ListOfStockItem {",
            "message AwkwardNamesImport {",
            "message AwkwardNamesCompareRequest {",
            "returns (.import.v1.Order)",
            "map<string, .import.v1.CacheEntry> cache",
            "foo_bar_" + FieldNumbers.of("fooBar"),
            "[json_name = \"URL\"]",
            "java_package = \"import_.v1\"");
  }

  static Stream<ServiceSchema<?>> schemas() {
    return Stream.of(
        ServiceSchema.of(ExposedService.of(Shop.contract())),
        SchemaClient.of("all", AllTypes.class).schema,
        SchemaClient.of("import", AwkwardNames.class).schema,
        SchemaClient.of("google", HiddenFieldsTest.Accounts.class).schema);
  }

  @Tag("extended")
  @ParameterizedTest
  @MethodSource("schemas")
  void protocCompilesTheTextToTheDescriptorThatReflectionServes(
      ServiceSchema<?> schema, @TempDir Path folder) throws Exception {
    Protoc.assumeAvailable();
    FileDescriptorProto served =
        FileDescriptorProto.parseFrom(schema.fileDescriptors().get(schema.fileName()));

    assertThat(Protoc.compile(folder, schema.fileName(), schema.protoText()))
        .isEqualTo(served.toBuilder().clearSourceCodeInfo().build());
  }

  @Tag("extended")
  @Test
  void javaCodeGeneratedForAwkwardNamesCompiles(@TempDir Path folder) throws Exception {
    Protoc.assumeAvailable();
    var schema = SchemaClient.of("import", AwkwardNames.class).schema;

    assertThat(Protoc.compile(folder, schema.fileName(), schema.protoText()).getServiceCount())
        .isOne();
    Protoc.javac(folder);
  }
}
