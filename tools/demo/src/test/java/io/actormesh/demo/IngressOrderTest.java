package io.actormesh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IngressOrderTest {

  private static final FreePorts PORTS = new FreePorts(new SplittableRandom(1));
  private static final List<Node> NODES =
      Stream.of("n1", "n2", "n3")
          .map(name -> new Node(name, "north", Path.of("shop.jar"), Path.of("logs"), "", PORTS))
          .toList();

  private final IngressOrder order = new IngressOrder(NODES, 1, 0);

  @Test
  void customerStartsWithPreferredNode() {
    assertThat(names(1)).containsExactly("n2", "n3", "n1");
  }

  @Test
  void nodeThatRefusedConnectionsIsTemporarilyTriedLast() {
    order.avoid(NODES.get(1), Duration.ofNanos(10), 0);

    assertThat(names(5)).containsExactly("n3", "n1", "n2");
    assertThat(names(11)).containsExactly("n2", "n3", "n1");
  }

  private List<String> names(long nowNanos) {
    return order.at(nowNanos).stream().map(Node::name).toList();
  }
}
