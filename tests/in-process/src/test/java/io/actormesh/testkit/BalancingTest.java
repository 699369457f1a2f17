package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/**
 * Tests consistent hashing with a service that stores carts in memory, so that all calls of a
 * customer must reach the same node.
 */
@MeshTest(
    nodes = 3,
    config =
        """
        actormesh.services.carts.balance { algorithm = maglev, key = "argument:customer" }
        """)
class BalancingTest {

  private static final ServiceContract<Command> CARTS = ServiceContract.of("carts", Command.class);
  private static final int CUSTOMERS = 40;

  sealed interface Command {}

  record Open(String customer, ActorRef<Opened> replyTo) implements Command {}

  record Opened(int place) {}

  @EachNode
  static void node(MeshNodeBuilder node, int index) {
    node.host(
        CARTS,
        () ->
            Behaviors.receive(Command.class)
                .onMessage(
                    Open.class,
                    open -> {
                      open.replyTo().tell(new Opened(index));
                      return Behaviors.same();
                    })
                .build());
  }

  @Test
  void callsWithSameKeyReachSameNodeFromEveryCaller(MeshCluster mesh) throws Exception {
    mesh.awaitVisible("carts", 3);
    Map<String, Integer> expected = nodesByCustomer(mesh.node(0));
    assertThat(expected.values()).contains(0, 1, 2);
    assertThat(nodesByCustomer(mesh.node(1))).isEqualTo(expected);
    assertThat(nodesByCustomer(mesh.node(2))).isEqualTo(expected);
  }

  private static Map<String, Integer> nodesByCustomer(MeshNode caller) throws Exception {
    Map<String, Integer> nodes = new TreeMap<>();
    for (int i = 0; i < CUSTOMERS; i++) {
      String customer = "customer-" + i;
      Opened opened =
          caller.asService().client(CARTS).<Opened>ask(r -> new Open(customer, r)).get(10, SECONDS);
      nodes.put(customer, opened.place());
    }
    return nodes;
  }
}
