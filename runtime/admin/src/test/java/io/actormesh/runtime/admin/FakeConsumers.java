package io.actormesh.runtime.admin;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.actormesh.runtime.events.ConsumerChange;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.ConsumerAdmin;
import io.actormesh.runtime.events.admin.LaneRequest;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.events.admin.WorkflowRequest;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.state.WorkflowIndex;
import io.actormesh.throttle.Rate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * A mesh with one consumer named {@code stock}, whose key {@code ann} is failing at event 7, and a
 * workflow of the same name, whose instance {@code ann} is stuck.
 */
record FakeConsumers(Map<String, String> missing) implements ConsumerAdmin {

  @Override
  public CompletionStage<Listing> list() {
    var status =
        new ConsumerStatus(
            "stock",
            "cart",
            3,
            Instant.EPOCH,
            1,
            List.of("n1"),
            List.of(),
            false,
            null,
            null,
            Instant.ofEpochSecond(-55),
            true);
    var steps =
        new ConsumerStatus(
            "stock.workflow-steps",
            "stock",
            1,
            Instant.EPOCH,
            1,
            List.of("n1"),
            List.of(),
            false,
            new WorkflowIndex.Counts(2, 0, 1, 0),
            null,
            Instant.EPOCH,
            false);
    return completedStage(
        new Listing(
            List.of(new Registered(status, "n1:7355"), new Registered(steps, "n1:7355")), missing));
  }

  @Override
  public CompletionStage<Listing> listWithoutCounts() {
    return list();
  }

  @Override
  public CompletionStage<Page> parked(Registered consumer, String after, int limit) {
    return completedStage(
        new Page(List.of(new ParkedKey("ann", 7, 2, Instant.EPOCH, "no", false)), ""));
  }

  @Override
  public CompletionStage<Integer> retry(Registered consumer, String key, long sequenceNumber) {
    return completedStage(sequenceNumber == 0 || sequenceNumber == 7 ? 1 : 0);
  }

  @Override
  public CompletionStage<Boolean> skip(Registered consumer, String key, long sequenceNumber) {
    return completedStage(key.equals("ann") && sequenceNumber == 7);
  }

  @Override
  public CompletionStage<Done> retire(Registered consumer) {
    return completedStage(Done.getInstance());
  }

  @Override
  public CompletionStage<Integer> change(
      Registered consumer, ConsumerChange change, String key, long sequenceNumber) {
    return completedStage(1);
  }

  @Override
  public CompletionStage<WorkflowRequest.Reply> workflow(
      Registered consumer, WorkflowRequest request) {
    var details =
        new WorkflowReport.Details(
            "",
            List.of(
                new WorkflowReport.Entry(
                    Instant.EPOCH, Instant.EPOCH, "count", "STEP", "SUCCEEDED", "")),
            List.of("order"),
            "{}");
    var instance =
        new WorkflowReport(
            "ann",
            "RUNNING",
            "order",
            Instant.EPOCH,
            2,
            "no",
            Instant.EPOCH,
            null,
            true,
            details,
            false,
            "ann",
            false);
    return completedStage(new WorkflowRequest.Reply(List.of(instance), "", ""));
  }

  @Override
  public CompletionStage<LaneRequest.Reply> lanes(Registered consumer, LaneRequest request) {
    var limits = LaneLimits.concurrency(2).withRate(Rate.perSecond(5));
    var lane = new LaneStatus("ann", limits, true, false, 3, 2, 0, 1, Optional.of(Instant.EPOCH));
    var failed = new FailedInstance("bob", "ann", "order", 2, "no", Instant.EPOCH);
    return completedStage(
        new LaneRequest.Reply(
            new LaneRequest.Owner(true, false, List.of()),
            List.of(lane),
            List.of(failed),
            "",
            1,
            1,
            request.revision().equals("old"),
            Map.of()));
  }
}
