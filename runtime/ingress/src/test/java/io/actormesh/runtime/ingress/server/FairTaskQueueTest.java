package io.actormesh.runtime.ingress.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairTaskQueueTest {

  private final FairTaskQueue queue = new FairTaskQueue();
  private final List<String> served = new ArrayList<>();

  private void add(String client, int connection) {
    queue.add(client, connection, () -> served.add(client + connection));
  }

  private List<String> serve(int count) {
    for (int i = 0; i < count; i++) {
      queue.remove().run();
    }
    return served;
  }

  @Test
  void clientWithManyConnectionsDelaysAnotherByOneTask() {
    for (int i = 0; i < 1000; i++) {
      add("flood", i);
    }
    add("ann", 0);

    assertThat(serve(4)).containsExactly("flood0", "ann0", "flood1", "flood2");
  }

  @Test
  void connectionWithManyTasksDelaysAnotherByOneTask() {
    for (int i = 0; i < 1000; i++) {
      add("proxy", 0);
    }
    add("proxy", 1);

    assertThat(serve(1001)).startsWith("proxy0", "proxy1").containsOnlyOnce("proxy1");
  }
}
