package io.actormesh.runtime.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.actormesh.runtime.codec.json.JsonMessages;
import io.actormesh.runtime.codec.json.JsonProblem;
import io.actormesh.runtime.codec.stored.StoredCodec;
import io.actormesh.runtime.codec.wire.Codecs;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.contract.TypeConversion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the numbers and texts of untyped fields survive JSON, every codec and storage. */
class UntypedValuesTest {

  record Foreign(Object value) {}

  record Document(
      Map<String, Object> map, Object any, JsonNode tree, List<Object> list, Foreign foreign) {}

  sealed interface Command {}

  record Put(Document document, ActorRef<Document> replyTo) implements Command {}

  private static final Operation<Command> PUT =
      ServiceContract.builder("documents", Command.class)
          .converting(TypeConversion.jackson(Foreign.class))
          .build()
          .operation("put")
          .orElseThrow();

  private final JsonMessages json = new JsonMessages();

  @ParameterizedTest
  @CsvSource({
    "19.90, 19.90",
    "1.000000000000000001, 1.000000000000000001",
    "12345678.9, 12345678.9",
    "0.0001, 0.0001",
    "1.5, 1.5",
    "1.0E-4, 1.0E-4",
    "-0.0, -0.0",
    "0.00, 0.00",
    "1e-400, 1E-400",
    "-1e-400, -1E-400",
    "123456789012345678901234567890, 123456789012345678901234567890",
    "[], []",
    "{}, {}"
  })
  void valueArrivesAsItWasWritten(String sent, String expected) {
    for (Document copy : copies(read(documentOf(sent)))) {
      byte[] reply = json.writeReply(PUT, copy);

      assertThat(new String(reply, UTF_8)).isEqualTo(documentOf(expected));
      assertThat(json.writeReply(PUT, json.readReply(PUT, reply))).isEqualTo(reply);
    }
  }

  @Test
  void decimalIsADoubleOnlyIfThatKeepsItsText() {
    Document document = read(documentOf("1").replace("[1]", "[1.5,1.50,1e400]"));

    assertThat(document.list())
        .containsExactly(1.5, new BigDecimal("1.50"), new BigDecimal("1e400"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e10001", "1e-999999999", "1e99999999999", "0e-99999"})
  void hugeExponentIsRejected(String number) {
    assertThatThrownBy(() -> read(documentOf(number))).isInstanceOf(JsonProblem.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"a\\udc00b\"", "{\"\\ud83d\":1}", "[[\"\\ud83d\"]]"})
  void unpairedSurrogateInARequestIsRejectedInEveryUntypedField(String value) {
    assertThatThrownBy(() -> read(documentOf(value)))
        .isInstanceOf(JsonProblem.class)
        .hasMessageContaining("surrogate");
    for (String field : List.of("\"k\":", "\"any\":", "\"tree\":", "[", "\"value\":")) {
      assertThatThrownBy(() -> read(documentOf("1").replace(field + "1", field + value)))
          .hasMessageContaining("surrogate");
    }
  }

  @Test
  void storedUnpairedSurrogateIsEscapedInAReply() {
    String text = "a\udc00b\ud83d\ude00\ud83d";
    Document document =
        new Document(Map.of("k", text), text, new TextNode(text), List.of(text), new Foreign(text));

    for (Document copy : copies(document)) {
      assertThat(json.readReply(PUT, json.writeReply(PUT, copy))).isEqualTo(document);
    }
  }

  @Test
  void requestOmitsAnEmptyCollectionThatAnOlderServerMayNotKnow() {
    Document document =
        new Document(Map.of(), List.of(), new TextNode(""), List.of(), new Foreign(1));

    assertThat(new String(json.writeMessage(PUT, PUT.create(new Object[] {document}, null)), UTF_8))
        .isEqualTo("{\"document\":{\"any\":[],\"tree\":\"\",\"foreign\":{\"value\":1}}}");
  }

  @Test
  void keyWithAnUnpairedSurrogateIsNotStored() {
    Document document =
        new Document(Map.of(), Map.of("\ud83d", 1), new TextNode(""), List.of(), new Foreign(1));

    assertThatThrownBy(() -> new StoredCodec(PUT.reply().orElseThrow()).encode(document))
        .hasMessageContaining("surrogate");
  }

  private static String documentOf(String value) {
    return "{\"map\":{\"k\":?},\"any\":?,\"tree\":?,\"list\":[?],\"foreign\":{\"value\":?}}"
        .replace("?", value);
  }

  private Document read(String document) {
    byte[] request = ("{\"document\":" + document + "}").getBytes(UTF_8);
    return ((Put) json.read(PUT, request, Map.of())).document();
  }

  private static List<Document> copies(Document document) {
    StoredCodec storage = new StoredCodec(PUT.reply().orElseThrow());
    return List.of(
        document,
        (Document) storage.decode(storage.encode(document)),
        copy(Codecs.compact(), document),
        copy(Codecs.cbor(), document),
        copy(Codecs.kryo(), document));
  }

  private static Document copy(PayloadCodec codec, Document document) {
    ByteBuf bytes = codec.of(PUT).encodeReply(document, ByteBufAllocator.DEFAULT, 4096);
    try {
      return (Document) codec.of(PUT).decodeReply(bytes);
    } finally {
      bytes.release();
    }
  }
}
