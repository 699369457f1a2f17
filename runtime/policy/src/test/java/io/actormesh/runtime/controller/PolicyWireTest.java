package io.actormesh.runtime.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.controller.PolicyOutcome.Status;
import io.actormesh.runtime.controller.PolicyPreview.Difference;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.serialization.Serializers;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that the policy wire format is compatible with the first release (commit d3ca69f), as a
 * rolling update requires. Each of the two releases must be able to read everything that the other
 * writes.
 */
class PolicyWireTest {

  /** The identifier of the serializer for control messages between nodes. */
  private static final int SERIALIZER_ID = 735_501;

  private static final String MANIFEST_PREFIX = "io.actormesh.runtime.controller.PolicyWord$";

  private static final ActorSystem<Object> SYSTEM =
      ActorSystem.create(
          Behaviors.ignore(),
          "wire",
          ConfigFactory.parseString("pekko.actor.provider = local")
              .withFallback(ConfigFactory.load()));
  private static final ActorRef<PolicyKeeper.Command> KEEPER = SYSTEM.unsafeUpcast();
  private static final ActorRef<PolicyWriter.Command> WRITER = SYSTEM.unsafeUpcast();
  private static final Serialization SERIALIZATION = SerializationExtension.get(SYSTEM);
  private static final ObjectMapper CBOR = new ObjectMapper(new CBORFactory());
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final SelfUniqueAddress NODE =
      new SelfUniqueAddress(new UniqueAddress(new Address("pekko", "wire", "127.0.0.1", 1), 1L));

  private static final StoredPolicy POLICY =
      new StoredPolicy(
          "greeter",
          List.of(new PolicyRevision(2, "{}", "ann", 7), new PolicyRevision(1, "", "bob", 5)));
  private static final String STORED =
      """
      {"name":"greeter","revisions":[
        {"revision":2,"text":"{}","author":"ann","atMillis":7},
        {"revision":1,"text":"","author":"bob","atMillis":5}]}\
      """;

  @AfterAll
  static void terminate() {
    SYSTEM.terminate();
  }

  static Stream<Arguments> messages() {
    PolicyChange change =
        new PolicyChange("greeter", "{}", true, 4, "ann", Duration.ofMillis(1500));
    PolicyOutcome outcome =
        new PolicyOutcome(
            Status.ACCEPTED, 2, 3, List.of("a"), Map.of("b", "why"), 1, List.of("p"), List.of("w"));
    PolicyPreview preview =
        new PolicyPreview(
            List.of("p"),
            List.of("w"),
            List.of(new Difference("greeter", "deadline", "1 s", "2 s", List.of("a"))),
            Map.of("b", "why"));
    return Stream.of(
        arguments(
            new PolicyMessage.Wanted(1, change, KEEPER),
            """
            {"number":1,"change":{"name":"greeter","text":"{}","patches":true,"expectedRevision":4,
             "author":"ann","patience":"PT1.5S"},"replyTo":"pekko://wire/user"}\
            """),
        arguments(new PolicyMessage.Taken(1), "{\"number\":1}"),
        arguments(
            new PolicyMessage.Done(1, outcome),
            """
            {"number":1,"outcome":{"status":"ACCEPTED","revision":2,"nodes":3,"applied":["a"],
             "missing":{"b":"why"},"kept":1,"problems":["p"],"warnings":["w"]}}\
            """),
        arguments(
            new PolicyMessage.Prepare(1, POLICY, WRITER),
            "{\"round\":1,\"policy\":" + STORED + ",\"replyTo\":\"pekko://wire/user\"}"),
        arguments(
            new PolicyMessage.Apply(1, POLICY, WRITER),
            "{\"round\":1,\"policy\":" + STORED + ",\"replyTo\":\"pekko://wire/user\"}"),
        arguments(
            new PolicyMessage.Answer(1, "h:1", List.of("p"), List.of("w"), true),
            """
            {"round":1,"address":"h:1","problems":["p"],"warnings":["w"],"kept":true}\
            """),
        arguments(
            new PolicyMessage.Foresee(1, "greeter", "{}", KEEPER),
            """
            {"number":1,"name":"greeter","text":"{}","replyTo":"pekko://wire/user"}\
            """),
        arguments(
            new PolicyMessage.Foreseen(1, "h:1", preview),
            """
            {"number":1,"address":"h:1","preview":{"problems":["p"],"warnings":["w"],"differences":[
             {"service":"greeter","key":"deadline","now":"1 s","then":"2 s","nodes":["a"]}],
             "missing":{"b":"why"}}}\
            """));
  }

  @ParameterizedTest
  @MethodSource("messages")
  void messagesMatchWireFormatOfCommitD3ca69f(PolicyMessage message, String expectedJson)
      throws IOException {
    String manifest = MANIFEST_PREFIX + message.getClass().getSimpleName();
    assertThat(SERIALIZATION.findSerializerFor(message).identifier()).isEqualTo(SERIALIZER_ID);
    assertThat(Serializers.manifestFor(SERIALIZATION.findSerializerFor(message), message))
        .isEqualTo(manifest);
    ObjectNode tree = (ObjectNode) JSON.readTree(expectedJson);
    assertThat(JSON.readTree(CBOR.readTree(SERIALIZATION.serialize(message).get()).toString()))
        .isEqualTo(tree);

    tree.put("ofALaterRelease", 1);
    assertThat(
            SERIALIZATION.deserialize(CBOR.writeValueAsBytes(tree), SERIALIZER_ID, manifest).get())
        .isEqualTo(message);
  }

  @Test
  void distributedDataPreservesTheFieldsOfALaterRelease() throws IOException {
    PolicyRevision revisionWithReason =
        new PolicyRevision(3, "{}", "eve", 9, Map.of("reason", "a test"));
    StoredPolicy later =
        new StoredPolicy(
            "greeter",
            POLICY.withRevision(revisionWithReason).revisions(),
            Map.of("owner", "shop"));

    LWWMap<String, ByteString> map = PolicyTable.write(LWWMap.empty(), NODE, POLICY);
    assertThat(map.getEntries()).containsOnlyKeys("content");
    assertThat(JSON.readTree(content(map))).isEqualTo(JSON.readTree(STORED));

    map = PolicyTable.write(map, NODE, later);
    assertThat(PolicyTable.read(map)).contains(later);
    assertThat(PolicyTable.write(map, NODE, POLICY)).isEqualTo(map);
  }

  @Test
  void distributedDataKeysAreStable() {
    assertThat(PolicyTable.NAMES.id()).isEqualTo("actormesh-policies");
    assertThat(PolicyTable.keyOf("greeter").id()).isEqualTo("actormesh-policy-greeter");
    assertThat(PolicyTable.withName(LWWMap.empty(), NODE, "greeter").getEntries())
        .isEqualTo(Map.of("greeter", ByteString.emptyByteString()));
  }

  private static String content(LWWMap<String, ByteString> map) {
    ByteString content = map.getEntries().get("content");
    return content == null ? "" : content.utf8String();
  }
}
