package io.actormesh.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.dataformat.cbor.databind.CBORMapper;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import io.actormesh.membership.pekko.ControlJackson;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Verifies the order of the fields on the wire, on which the nodes of two releases must agree. */
class LeaseHeartbeatTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final ControlJackson SERIALIZER =
      new ControlJackson((ExtendedActorSystem) KIT.system().classicSystem());
  private static final ObjectMapper CBOR = new CBORMapper();

  private static final NodeId SENDER = new NodeId("a:1", 1);
  private static final Request REQUEST = new Request(3, 4, true, false, 5);
  private static final LeaseHeartbeat USUAL =
      new LeaseHeartbeat(SENDER, 2, REQUEST, new Echo(6, 7, 8, 9), 10, false, null, null);

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static Object read(byte[] bytes) {
    return SERIALIZER.fromBinary(bytes, LeaseHeartbeat.class.getName());
  }

  @Test
  void keepsItsWireFormat() throws IOException {
    assertThat(CBOR.readTree(SERIALIZER.toBinary(USUAL)))
        .hasToString(
            """
            [{"address":"a:1","incarnation":1},2,[3,4,true,false,5],[6,7,8,9],10,false,null,null]\
            """);
  }

  @Test
  void ignoresFieldsThatALaterReleaseAppends() throws IOException {
    JsonNode sent = CBOR.readTree(SERIALIZER.toBinary(USUAL));
    for (JsonNode array : List.of(sent, sent.get(2), sent.get(3))) {
      ((ArrayNode) array).add(1).addArray().add("later");
    }

    assertThat(read(CBOR.writeValueAsBytes(sent))).isEqualTo(USUAL);
  }

  @Test
  void carriesOpinionsAndPadding() {
    List<NodeId> other = List.of(new NodeId("b:1", 2));
    Opinions opinions =
        new Opinions(other, List.of(), other, List.of(new Vote(other.get(0), 5, true, false)));
    LeaseHeartbeat heartbeat =
        new LeaseHeartbeat(SENDER, 2, REQUEST, null, 0, true, opinions, ByteBuffer.allocate(9));

    assertThat(read(SERIALIZER.toBinary(heartbeat))).isEqualTo(heartbeat);
  }
}
