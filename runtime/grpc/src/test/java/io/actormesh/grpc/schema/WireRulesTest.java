package io.actormesh.grpc.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.google.protobuf.WireFormat;
import io.actormesh.grpc.schema.AllTypes.Tree;
import io.actormesh.grpc.schema.Shop.CreditCard;
import io.actormesh.grpc.schema.Shop.Delay;
import io.actormesh.grpc.schema.Shop.Invoice;
import io.actormesh.grpc.schema.Shop.Line;
import io.actormesh.grpc.schema.Shop.Place;
import io.actormesh.grpc.schema.Shop.Placed;
import io.actormesh.grpc.schema.Shop.State;
import io.actormesh.grpc.schema.Shop.Upload;
import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WireRulesTest {
  sealed interface Values {}

  record Sum(List<Integer> numbers, Set<String> tags, double factor, int count) implements Values {}

  @JsonIgnoreProperties("reason")
  record Close(int id) implements Values {}

  record Plant(Tree tree, ActorRef<Tree> replyTo) implements Values {}

  private static final String INVOICE = "payment { invoice {} }";

  private final SchemaClient<Shop> shop = new SchemaClient<>(ExposedService.of(Shop.contract()));
  private final SchemaClient<Values> values = SchemaClient.of("values", Values.class);

  @Test
  void absentFieldsAreZeroOrEmpty() {
    Place place = (Place) shop.request("Place", INVOICE);

    assertThat(place.customerId()).isEmpty();
    assertThat(place.lines()).isEmpty();
    assertThat(place.note()).isEmpty();
    assertThat(((Place) shop.request("Place", INVOICE, "note: ''")).note()).contains("");
  }

  @Test
  void repeatedOccurrencesAreMerged() {
    Place place =
        (Place)
            shop.request(
                "Place",
                "customer_id: 'a' lines { sku: 'x' } payment { credit_card { number: '1' } } limits"
                    + " { key: 'k' value: 1 }",
                "customer_id: 'b' lines { sku: 'y' } payment { credit_card { cvc: 7 } } limits {"
                    + " key: 'k' value: 2 }");

    assertThat(place.customerId()).isEqualTo("b");
    assertThat(place.lines()).extracting(Line::sku).containsExactly("x", "y");
    assertThat(place.payment()).isEqualTo(new CreditCard("1", 7));
    assertThat(place.limits()).isEqualTo(Map.of("k", 2L));
  }

  @Test
  void lastMemberOfAOneofWins() {
    String card = "payment { credit_card { number: '1' } }";

    assertThat(((Place) shop.request("Place", card, INVOICE)).payment()).isEqualTo(new Invoice());
    assertThat(
            ((Place) shop.request("Place", card, INVOICE, "payment { credit_card { cvc: 7 } }"))
                .payment())
        .isEqualTo(new CreditCard("", 7));
  }

  @Test
  void packedAndUnpackedElementsAreConcatenated() {
    byte[] packed = values.encode("Sum", "numbers: [1, -2]");

    assertThat(((Sum) values.decode("Sum", packed, field("numbers", 0, "03"), packed)).numbers())
        .containsExactly(1, -2, 3, 1, -2);
  }

  @Test
  void unknownFieldIsRejectedUnlessItsTypeDeclaresItDroppable() {
    byte[] dryRun = field("dryRun", 0, "01");

    assertRejected(
        () -> values.decode("Sum", dryRun),
        "root value: unknown field number " + FieldNumbers.of("dryRun"));
    assertRejected(() -> values.decode("Close", dryRun), "root value: unknown field number");
    assertThat(values.decode("Close", field("reason", 0, "01"))).isEqualTo(new Close(0));
  }

  @Test
  void unknownFieldsOfEveryWireTypeAreSkippedIfUnknownInputIsIgnored() {
    SchemaClient<Values> lenient =
        new SchemaClient<>(
            ServiceSchema.of(ExposedService.of(ServiceContract.of("values", Values.class)), true));
    byte[] unknown =
        HexFormat.of().parseHex("0801" + "110102030405060708" + "1a02ffff" + "2501020304");
    byte[] nestedGroups =
        HexFormat.of().parseHex("2b".repeat(100_000) + "0801" + "2c".repeat(100_000));

    assertThat(
            ((Sum) lenient.decode("Sum", unknown, nestedGroups, values.encode("Sum", "count: 5")))
                .count())
        .isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Place  | ""                               | payment: missing
          Place  | payment {}                       | payment: expected one of [credit_card, invoice]
          Place  | lines {} lines { quantity: 40000 } | lines[1].quantity: value is out of range
          Place  | lines { quantity: -1 }           | lines[0]: rejected by Line: quantity must not be negative
          Cancel | ""                               | order: expected uuid
          Watch  | ""                               | state: expected one of [STATE_BOOKED, STATE_PENDING], found STATE_UNSPECIFIED
          Watch  | state: 5                         | state: expected one of [STATE_BOOKED, STATE_PENDING], found the unknown value 5
          Delay  | by { seconds: 315576000001 }     | by: expected a duration of at most 10,000 years
          Delay  | by { seconds: 1 nanos: -1 }      | by: expected nanos
          Upload | element: 'x'                     | head: missing
          """)
  void invalidValueIsReportedWithItsField(String method, String request, String message) {
    assertRejected(() -> shop.request(method, request), message);
  }

  @ParameterizedTest
  @CsvSource({
    "count, 2, 0161, 'count: expected int32 (wire type 0), found wire type 2'",
    "count, 0, 8080808020, count: value is out of range for int32",
    "count, 0, 80, count: malformed: the message ends",
    "tags, 2, 01ff, tags[0]: malformed: Protocol message had invalid UTF-8",
    "tags, 2, ffffffff07, tags[0]: malformed",
    "tags, 2, ffffffff0f, tags[0]: malformed",
    "numbers, 2, 0501, numbers[0]: malformed: the message ends",
    "factor, 1, 000000000000f87f, factor: expected a finite number",
    "other, 4, '', root value: malformed: unexpected end-group tag",
    "other, 3, 0801, root value: malformed: the message ends",
    "other, 7, '', root value: malformed"
  })
  void malformedFieldIsReported(String name, int wireType, String hex, String message) {
    assertRejected(() -> values.decode("Sum", field(name, wireType, hex)), message);
  }

  @Test
  void duplicateElementOfASetIsRejected() {
    assertRejected(() -> values.request("Sum", "tags: ['a', 'b', 'a']"), "tags[2]: duplicate");
  }

  @Test
  void nestingIsLimitedInBothDirections() {
    Tree tree = new Tree("", List.of(), null);
    for (int level = 1; level < MessageType.MAX_DEPTH - 1; level++) {
      tree = new Tree("", List.of(), tree);
    }
    byte[] deepest = plant(tree);
    byte[] tooDeep = plant(new Tree("", List.of(), tree));
    List<Tree> children = new ArrayList<>();
    children.add(new Tree("cycle", children, null));

    assertThat(((Plant) values.decode("Plant", deepest)).tree()).isEqualTo(tree);
    assertThatThrownBy(() -> values.decode("Plant", tooDeep))
        .hasMessageEndingWith("twin: nested deeper than 100 levels");
    assertThatThrownBy(() -> plant(children.get(0)))
        .hasMessageEndingWith("nested deeper than 300 levels");
  }

  @Test
  void negativeDurationHasSecondsAndNanosOfTheSameSign() {
    Duration duration = Duration.ofMillis(-1500);

    assertThat(shop.reply("Upload", duration)).isEqualTo("seconds: -1 nanos: -500000000");
    assertThat(((Delay) shop.request("Delay", "by { seconds: -1 nanos: -500000000 }")).by())
        .isEqualTo(duration);
  }

  @Test
  void replyThatProtobufCannotRepresentIsReported() {
    assertRejected(
        () -> shop.reply("Delay", Instant.MAX),
        "seconds: expected a timestamp in the years 1 to 9999");
    assertRejected(
        () -> shop.reply("Place", new Placed(1, State.BOOKED, Arrays.asList(1, null))),
        "shelves[1]: must not be null");
  }

  @Test
  void repliesThatAreNotRecordsAreWrappedOrEmpty() {
    assertThat(shop.reply("Count", 7L)).isEqualTo("value: 7");
    assertThat(shop.reply("Cancel", Done.getInstance())).isEmpty();
    assertThat(shop.method("Notify").encodeReply(null, 5)).isEqualTo(new byte[5]);
    assertThat(shop.method("Chat").encodeReply("a", 2)).containsExactly(0, 0, 0x0a, 1, 'a');
  }

  @Test
  void clientStreamStartsWithAHeadOnlyIfTheMessageHasOtherComponents() {
    byte[] head = shop.encode("Upload", "head { name: 'photo' }");
    byte[] element = shop.encode("Upload", "element: ''");
    byte[] line = shop.encode("Chat", "value: 'hi'");

    assertThat(((Upload) shop.decode("Upload", head)).name()).isEqualTo("photo");
    assertThat(shop.method("Upload").decodeElement(element, 0, element.length))
        .isEqualTo(new byte[0]);
    assertRejected(
        () -> shop.method("Upload").decodeElement(head, 0, head.length),
        "head: only the first message");
    assertThat(shop.method("Chat").hasHead()).isFalse();
    assertThat(shop.decode("Chat")).isInstanceOf(Shop.Chat.class);
    assertThat(shop.method("Chat").decodeElement(line, 0, line.length)).isEqualTo("hi");
  }

  private byte[] plant(Tree tree) {
    ProtoWriter out = new ProtoWriter(0);
    out.tag(FieldNumbers.of("tree"), WireFormat.WIRETYPE_LENGTH_DELIMITED);
    out.bytes(values.method("Plant").encodeReply(tree, 0));
    return out.toByteArray();
  }

  private static byte[] field(String name, int wireType, String hex) {
    ProtoWriter out = new ProtoWriter(0);
    out.tag(FieldNumbers.of(name), wireType);
    return HexFormat.of().parseHex(HexFormat.of().formatHex(out.toByteArray()) + hex);
  }

  private static void assertRejected(ThrowingCallable call, String message) {
    assertThatThrownBy(call).isInstanceOf(CodecException.class).hasMessageStartingWith(message);
  }
}
