package io.actormesh.runtime.admin;

import io.actormesh.runtime.check.LostNode;
import io.actormesh.runtime.client.diagnostics.FailedCall;
import io.actormesh.runtime.failure.Attempt;
import io.actormesh.runtime.failure.Decision;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.FailureDetail;
import io.actormesh.runtime.failure.Started;
import io.actormesh.runtime.telemetry.CallInterval;
import io.actormesh.runtime.telemetry.FailedCalls.Sum;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A fixed history with one node event and one failed call. Node n3 does not respond. */
final class FakeHistory implements MeshHistory {

  private static final FailureDetail ENDPOINT_LOST =
      new FailureDetail(
          FailureCode.ENDPOINT_LOST,
          "stock",
          "reserve",
          "The connection was lost.",
          List.of(
              new Attempt("n2/0", Duration.ofMillis(12), FailureCode.ENDPOINT_LOST, Started.MAYBE)),
          Started.MAYBE,
          null,
          new Decision("the balancer", "", false, List.of("n2/0: 3 calls in flight"), 1),
          null);

  @Override
  public List<NodeEvent> timeline() {
    return List.of(new NodeEvent("2026-05-01T10:00:00Z", "n2", "127.0.0.1:7356", "2b", "ready"));
  }

  @Override
  public CompletionStage<RecentFailuresPage> failures(FailureFilter filter) {
    FailedCall call =
        new FailedCall(
            1_000_000_000,
            "cart",
            15_000_000,
            "0af7",
            ENDPOINT_LOST,
            ENDPOINT_LOST.code().fix(),
            null,
            7);
    return CompletableFuture.completedFuture(
        RecentFailuresPage.of(
            List.of(new Sum("stock", "MESH-ENDPOINT-LOST", 8, 9, 2000)),
            List.of(FailureReport.of("n1", call, 3_000_000_000L)),
            List.of("n3")));
  }

  @Override
  public Map<String, LostNode> lostNodes() {
    return Map.of();
  }

  @Override
  public CompletionStage<TrafficHistoryPage> traffic(String service) {
    CallInterval busy = new CallInterval(5, 1, List.of(40L, 5L));
    CallInterval retried = new CallInterval(-1, -1, List.of());
    return CompletableFuture.completedFuture(
        TrafficHistoryPage.of(
            List.of(List.of(retried, busy), List.of(CallInterval.EMPTY, busy)), List.of("n3")));
  }
}
