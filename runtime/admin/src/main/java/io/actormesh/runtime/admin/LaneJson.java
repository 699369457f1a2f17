package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.admin.LaneRequest;
import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneStatus;
import io.actormesh.runtime.state.LaneStore;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The response bodies of {@link LaneRoutes}. */
record LaneJson(Reply reply, Instant now) {

  Map<String, Object> lanes() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("lanes", reply.lanes().stream().map(this::lane).toList());
    json.put("next", reply.next());
    json.put(
        "warnings",
        reply.owner().paused()
            ? List.of("No lane starts attempts until the consumer or workflow is resumed.")
            : List.of());
    return json;
  }

  Map<String, Object> lane(LaneStatus lane) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", lane.name());
    json.put("status", status(lane));
    json.put("actions", actions(lane));
    json.put("concurrency", lane.limits().concurrency());
    lane.limits()
        .rate()
        .ifPresent(
            rate -> {
              json.put("permits", rate.permits());
              json.put("periodMs", rate.period().toMillis());
              json.put("burst", rate.burst());
              json.put("rate", describe(rate));
            });
    json.put("customLimits", lane.customLimits());
    json.put("revision", LaneRequest.revisionOf(lane.limits(), lane.customLimits()));
    json.put("paused", lane.paused());
    json.put("waiting", lane.waiting());
    json.put("moreWaiting", lane.waiting() >= LaneStore.MAX_COUNT);
    json.put("running", lane.running());
    json.put("retrying", lane.retrying());
    json.put("moreRetrying", lane.retrying() >= LaneStore.MAX_COUNT);
    json.put("failed", lane.failed());
    lane.oldest().ifPresent(time -> json.put("oldest", time.toString()));
    lane.oldest()
        .filter(time -> !time.isAfter(now))
        .ifPresent(time -> json.put("oldestMs", Duration.between(time, now).toMillis()));
    return json;
  }

  private String status(LaneStatus lane) {
    if (lane.paused() || reply.owner().paused()) {
      return "paused";
    }
    if (lane.waiting() > 0 && lane.running() >= lane.limits().concurrency()) {
      return "saturated";
    }
    return lane.waiting() + lane.running() > 0
        ? "active"
        : lane.retrying() > 0 ? "retrying" : "idle";
  }

  private List<String> actions(LaneStatus lane) {
    List<String> actions = new ArrayList<>();
    if (lane.paused()) {
      actions.add("resume");
    } else if (reply.owner().hasLanes()) {
      actions.add("pause");
    }
    if (reply.owner().hasLanes()) {
      actions.add("limit");
    }
    if (lane.customLimits()) {
      actions.add("reset");
    }
    return actions;
  }

  private static String describe(Rate rate) {
    long millis = rate.period().toMillis();
    String period = millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    return rate.permits() + " per " + period + ", burst " + rate.burst();
  }

  /** Returns the error message for a change that has named another revision. */
  String conflict() {
    LaneStatus lane = reply.lanes().get(0);
    return ("The limits of lane '" + lane.name() + "' have changed to a concurrency of ")
        + (lane.limits().concurrency() + " and ")
        + lane.limits().rate().map(it -> "a rate of " + describe(it)).orElse("no rate limit")
        + ". Nothing was changed. Start again from the current limits.";
  }

  Map<String, Object> failed() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("instances", reply.failed().stream().map(this::instance).toList());
    json.put("revision", Long.toString(reply.revision()));
    json.put("next", reply.next());
    json.put(
        "actions", reply.failed().stream().flatMap(it -> actions(it).stream()).distinct().toList());
    json.put(
        "warnings",
        reply.owner().paused()
            ? List.of("No retry runs until the workflow is resumed.")
            : reply.owner().pausedLanes().stream()
                .map(lane -> "No retry runs in lane '" + lane + "' until it is resumed.")
                .toList());
    return json;
  }

  private List<String> actions(FailedInstance instance) {
    return reply.owner().paused() || reply.owner().pausedLanes().contains(instance.lane())
        ? List.of()
        : List.of("retry");
  }

  private Map<String, Object> instance(FailedInstance instance) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", instance.id());
    json.put("lane", instance.lane());
    json.put("step", instance.step());
    json.put("attempts", instance.attempts());
    json.put("error", instance.error());
    json.put("failedAt", instance.failedAt().toString());
    json.put("actions", actions(instance));
    return json;
  }
}
