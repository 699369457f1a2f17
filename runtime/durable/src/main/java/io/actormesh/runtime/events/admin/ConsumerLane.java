package io.actormesh.runtime.events.admin;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.access.CallOrigin;
import io.actormesh.runtime.client.ScopedStages;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.admin.LaneRequest.Action;
import io.actormesh.runtime.lane.Lane;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.runtime.lane.LaneStatus;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A lane of a consumer or subscription, for which the access rules of its source apply. */
public record ConsumerLane(
    RoutedConsumerAdmin admin, ConsumerSettings consumer, String name, Supplier<CallOrigin> origin)
    implements Lane {

  public ConsumerLane {
    var unused = LaneNames.require(name);
  }

  @Override
  public CompletableFuture<LaneStatus> status() {
    return send(LaneRequest.of(Action.STATUS, name));
  }

  @Override
  public CompletableFuture<LaneStatus> limit(LaneLimits limits) {
    return send(LaneRequest.limit(name, requireNonNull(limits, "limits")));
  }

  @Override
  public CompletableFuture<LaneStatus> resetLimit() {
    return send(LaneRequest.limit(name, null));
  }

  @Override
  public CompletableFuture<LaneStatus> pause() {
    return send(LaneRequest.of(Action.PAUSE, name));
  }

  @Override
  public CompletableFuture<LaneStatus> resume() {
    return send(LaneRequest.of(Action.RESUME, name));
  }

  private CompletableFuture<LaneStatus> send(LaneRequest request) {
    return ScopedStages.of(
        admin
            .lanes(consumer.service(), consumer.name(), request, origin.get())
            .thenApply(reply -> reply.lanes().get(0)));
  }
}
