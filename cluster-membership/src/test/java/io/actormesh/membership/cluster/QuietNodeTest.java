package io.actormesh.membership.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class QuietNodeTest {

  private static final List<String> DISPATCHERS =
      List.of(
          "pekko.actor.internal-dispatcher",
          "pekko.remote.default-remote-dispatcher",
          "actormesh.cluster.dispatcher");

  private static boolean isControlThread() {
    return Thread.currentThread().getName().startsWith("membership-control-");
  }

  private static boolean usesControlThread(Executor dispatcher) {
    return TestNode.await(
        CompletableFuture.supplyAsync(QuietNodeTest::isControlThread, dispatcher));
  }

  @Test
  void controlPlaneSharesOneThreadAndSurvivesATaskThatBlocksIt() {
    try (TestNode node = TestNode.create("quiet")) {
      List<? extends Executor> dispatchers =
          DISPATCHERS.stream()
              .map(id -> node.system.dispatchers().lookup(DispatcherSelector.fromConfig(id)))
              .toList();
      for (Executor dispatcher : dispatchers) {
        await().atMost(TestNode.TIMEOUT).until(() -> usesControlThread(dispatcher));
      }

      // The task waits for tasks that are queued behind it, unless they move to their pools.
      await()
          .atMost(TestNode.TIMEOUT)
          .until(
              () ->
                  TestNode.await(
                      CompletableFuture.supplyAsync(
                          () ->
                              isControlThread()
                                  && dispatchers.stream()
                                      .noneMatch(QuietNodeTest::usesControlThread),
                          dispatchers.get(0))));

      assertThat(usesControlThread(node.system.executionContext())).isFalse();
    }
  }
}
