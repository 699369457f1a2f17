package io.actormesh.benchmarks.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.benchmarks.calls.Echo;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MeshMessagesTest {

  @Test
  @Tag("extended")
  void anotherNodeEchoesEveryShape() throws Exception {
    try (MeshNode server =
            node("")
                .host(Echo.CONTRACT, Echo::create)
                .host(PayloadEcho.CONTRACT, PayloadEcho::create)
                .start();
        MeshNode caller = node("127.0.0.1:" + server.clusterPort()).start()) {
      for (String service : List.of(Echo.CONTRACT.name(), PayloadEcho.CONTRACT.name())) {
        await()
            .until(
                () ->
                    caller.services().lookup(service).stream()
                        .anyMatch(endpoint -> endpoint.selectable()));
      }
      MeshMessages messages =
          new MeshMessages(
              caller.asService().client(Echo.CONTRACT),
              caller.asService().client(PayloadEcho.CONTRACT));

      for (MessageShape shape : MessageShape.values()) {
        Echo.Said reply = messages.call(shape, 42).toCompletableFuture().get(30, TimeUnit.SECONDS);

        assertThat(reply.number()).as(shape.label()).isEqualTo(42);
      }
    }
  }

  @Test
  void textsHaveTheSizesThatTheTableStates() {
    assertThat(Echo.TEXT).hasSize(47);
    assertThat(Samples.UMLAUTS.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(15_500, 16_500);
    assertThat(Samples.NON_LATIN.getBytes(StandardCharsets.UTF_8)).hasSizeBetween(15_500, 16_500);
  }

  private static MeshNodeBuilder node(String seeds) {
    return MeshNode.builder()
        .environment(
            Map.of(
                "MESH_PORT",
                "0",
                "MESH_HTTP_PORT",
                "",
                "MESH_ADMIN_PORT",
                "0",
                "MESH_SEEDS",
                seeds));
  }
}
