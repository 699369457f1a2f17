package io.actormesh.runtime.ingress.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.codec.json.JsonSamples;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.CarriedTypes;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.test.ModuleFiles;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Verifies that the tables and examples in {@code docs/reference/messages.md} match the code
 * exactly.
 */
class MessagesPageTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final JsonMessages json = new JsonMessages();

  @Test
  void pageListsJsonFormAndSchemaOfEveryScalar() throws IOException {
    assertThat(table("| Java | JSON |"))
        .containsExactlyInAnyOrderElementsOf(
            CarriedTypes.scalars().values().stream().map(MessagesPageTest::row).toList());
  }

  private static String row(List<Class<?>> types) {
    Shape.Scalar scalar = scalar(types.get(0));
    String example = new String(new JsonSamples().value(scalar).orElseThrow(), UTF_8);
    return row(
        types.stream().map(type -> "`" + type.getSimpleName() + "`").collect(joining(", ")),
        "`" + example + "`",
        "`" + ScalarSchemas.of(scalar) + "`");
  }

  private static Shape.Scalar scalar(Class<?> type) {
    return CarriedTypes.scalars().entrySet().stream()
        .filter(entry -> entry.getValue().contains(type))
        .map(entry -> new Shape.Scalar(type, entry.getKey()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void pageListsReplacementForEveryUnsupportedType() throws IOException {
    assertThat(table("| Unsupported type |"))
        .containsExactlyInAnyOrderElementsOf(
            CarriedTypes.replacements().entrySet().stream()
                .map(entry -> row(names(entry.getValue()), entry.getKey().replace("<", "\\<")))
                .toList());
  }

  private static String names(Collection<String> classes) {
    return classes.stream().map(name -> "`" + name + "`").collect(joining(", "));
  }

  sealed interface Fields {}

  record Plain(String value) implements Fields {}

  record Whole(int value) implements Fields {}

  record CanBeNull(@Nullable String value) implements Fields {}

  record CanBeAbsent(Optional<String> value) implements Fields {}

  record TellsNull(Optional<Optional<String>> value) implements Fields {}

  record Several(List<String> value) implements Fields {}

  @Test
  void pageDescribesAbsentAndNullFields() throws IOException {
    List<String> declared =
        List.of(
            "String",
            "int",
            "@Nullable String",
            "Optional<String>",
            "Optional<Optional<String>>",
            "List<String>");
    List<Operation<Fields>> operations = ServiceContract.of("a", Fields.class).operations();

    assertThat(table("| Component |"))
        .containsExactlyElementsOf(
            Stream.iterate(0, i -> i < declared.size(), i -> i + 1)
                .map(
                    i ->
                        row(
                            "`" + declared.get(i) + "`",
                            readFromJson(operations.get(i), "{}"),
                            readFromJson(operations.get(i), "{\"value\":null}"),
                            readFromOlderNode(operations.get(i))))
                .toList());
  }

  private String readFromJson(Operation<Fields> operation, String body) {
    try {
      return formatValue(operation, json.read(operation, body.getBytes(UTF_8), Map.of()));
    } catch (JsonProblem e) {
      return "rejected: " + e.problem();
    }
  }

  private static String readFromOlderNode(Operation<Fields> operation) {
    byte[] emptyCborMap = {(byte) 0xbf, (byte) 0xff};
    return formatValue(
        operation,
        Codecs.cbor().of(operation).decodeRequest(Unpooled.wrappedBuffer(emptyCborMap), null));
  }

  private static String formatValue(Operation<Fields> operation, Fields message) {
    return "`" + operation.value(message, 0) + "`";
  }

  @Test
  void examplesMatchSourceAndRoundTrip() throws IOException {
    String source =
        Files.readString(
            ModuleFiles.path("src/test/java/io/actormesh/runtime/ingress/openapi/Checkout.java"));
    assertThat(blocks("java")).isNotEmpty().allSatisfy(code -> assertThat(source).contains(code));

    Operation<Checkout> pay =
        ServiceContract.of("checkout", Checkout.class).operation("pay").orElseThrow();
    List<String> examples = blocks("json");
    Checkout message = json.read(pay, examples.get(0).getBytes(UTF_8), Map.of());
    Object reply = new Checkout.Paid(17, Checkout.State.BOOKED, Optional.empty());
    assertSameJson(json.writeMessage(pay, message), examples.get(0));
    assertSameJson(json.writeReply(pay, reply), examples.get(1));
  }

  private static void assertSameJson(byte[] written, String example) throws IOException {
    assertThat(MAPPER.readTree(written)).isEqualTo(MAPPER.readTree(example));
  }

  private static List<String> blocks(String language) throws IOException {
    // JsonAnnotationsOverHttpTest checks the example of the later sections.
    String page = Files.readString(page());
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(page.substring(0, page.indexOf("## Jackson annotations")))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  private static String row(String... cells) {
    return "| " + String.join(" | ", cells) + " |";
  }

  private static List<String> table(String header) throws IOException {
    return Files.readAllLines(page()).stream()
        .dropWhile(line -> !line.startsWith(header))
        .skip(2)
        .takeWhile(line -> line.startsWith("|"))
        .toList();
  }

  private static Path page() {
    return Path.of("../../docs/reference/messages.md");
  }
}
