package io.actormesh.membership.cluster;

import static io.actormesh.membership.cluster.TestNode.TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests death watch with a process that connects before its predecessor has been removed. */
@Tag("extended")
class RestartedMemberTest {

  private static final int WATCHED_ACTORS = 3;

  private final List<TestNode> nodes = new ArrayList<>();

  @AfterEach
  void terminate() {
    nodes.forEach(node -> node.system.terminate());
    nodes.forEach(TestNode::close);
  }

  @Test
  void survivorLearnsThatTheActorsOfTheFormerProcessHaveTerminated() {
    TestNode survivor = node("");
    survivor.system.systemActorOf(SystemMessagePadding.create(), "padding", Props.empty());
    join(survivor, survivor);
    TestNode former = node("");
    join(former, survivor);
    List<ActorRef<Object>> regions =
        Stream.generate(() -> spawn(former, survivor)).limit(WATCHED_ACTORS).toList();
    former.kill();

    TestNode restarted =
        node(
            "pekko.remote.artery { canonical.port = %1$d, bind.port = %1$d }"
                .formatted(former.address.port()));
    await().atMost(TIMEOUT).ignoreExceptions().until(() -> canReach(restarted, survivor));
    for (int sent = 0; sent < WATCHED_ACTORS; sent++) {
      deliverSystemMessage(survivor, restarted);
    }
    // The attempt to join makes the survivor down and remove the former member.
    join(restarted, survivor);

    TestProbe<Object> coordinator = TestProbe.create(survivor.system);
    regions.forEach(region -> coordinator.expectTerminated(region, TIMEOUT));
  }

  private TestNode node(String overlay) {
    TestNode node =
        TestNode.create(
            "node",
            "pekko.cluster.downing-provider-class = \"\"\n"
                + "pekko.cluster.retry-unsuccessful-join-after = 500ms\n"
                + overlay);
    nodes.add(node);
    return node;
  }

  private static void join(TestNode node, TestNode seed) {
    Cluster cluster = Cluster.get(node.system);
    cluster.join(seed.system.address());
    await().atMost(TIMEOUT).until(() -> cluster.selfMember().status().equals(MemberStatus.up()));
  }

  private static boolean canReach(TestNode from, TestNode to) {
    return TestNode.await(
            from.system
                .classicSystem()
                .actorSelection(to.system.address() + "/user")
                .resolveOne(Duration.ofMillis(500)))
        != null;
  }

  private static void deliverSystemMessage(TestNode from, TestNode to) {
    ActorRef<Object> actor = TestProbe.create(to.system).getRef();
    from.system.classicSystem().stop(Adapter.toClassic(remote(actor, to, from)));
    TestProbe.create(to.system).expectTerminated(actor, TIMEOUT);
  }

  private static ActorRef<Object> spawn(TestNode host, TestNode observer) {
    return remote(TestProbe.create(host.system).getRef(), host, observer);
  }

  private static ActorRef<Object> remote(ActorRef<Object> actor, TestNode host, TestNode observer) {
    return ActorRefResolver.get(observer.system)
        .resolveActorRef(ActorRefResolver.get(host.system).toSerializationFormat(actor));
  }
}
