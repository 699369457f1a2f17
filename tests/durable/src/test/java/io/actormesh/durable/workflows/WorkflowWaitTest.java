package io.actormesh.durable.workflows;

import static io.actormesh.test.Stages.get;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.node.SignalOutcome;
import io.actormesh.runtime.node.Workflow;
import io.actormesh.runtime.node.WorkflowClient;
import io.actormesh.runtime.node.WorkflowStatus.Phase;
import io.actormesh.testkit.MeshCluster;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("extended")
class WorkflowWaitTest {

  record Bid(int amount) {}

  private volatile boolean hasDate;

  private final Workflow<Bid> bids =
      Workflow.builder("bids", Bid.class)
          .delay("opening", bid -> openingDate())
          .step("announce", (bid, run) -> completedFuture(bid))
          .await("amount", String.class, ofDays(1), (bid, text) -> new Bid(Integer.parseInt(text)))
          .build();

  private Instant openingDate() {
    if (!hasDate) {
      throw new IllegalStateException("The calendar is not loaded");
    }
    return Instant.EPOCH;
  }

  @Test
  void failedDelayIsRetriedAndABadEarlySignalIsCorrectedOrTimesOut() {
    try (MeshCluster mesh = MeshCluster.builder().each((node, index) -> node.host(bids)).start()) {
      WorkflowClient<Bid> client = bids.client(mesh);
      for (String id : List.of("corrected", "forgotten")) {
        get(client.start(id, new Bid(0)));
        assertThat(get(client.signal(id, "amount", "1O"))).isEqualTo(SignalOutcome.ACCEPTED);
      }
      mesh.advance(ofMinutes(1));
      assertThat(get(client.status("corrected")).orElseThrow().step()).contains("opening");

      hasDate = true;
      mesh.advance(ofMinutes(5));
      assertThat(get(client.status("corrected")).orElseThrow().step()).contains("amount");
      assertThat(get(client.signal("corrected", "amount", "10"))).isEqualTo(SignalOutcome.ACCEPTED);
      mesh.advance(ofDays(1));

      assertThat(get(client.status("corrected")).orElseThrow().state().amount()).isEqualTo(10);
      assertThat(get(client.status("forgotten")).orElseThrow().phase())
          .isEqualTo(Phase.COMPENSATED);
    }
  }
}
