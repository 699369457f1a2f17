package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.admin.LaneRequest.Reply;
import io.actormesh.runtime.lane.FailedInstance;
import io.actormesh.runtime.lane.LaneStatus;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the response bodies of {@link LaneRoutes}. */
final class LaneJson {
  private LaneJson() {}

  static Map<String, Object> lanes(Reply reply) {
    return Map.of(
        "lanes", reply.lanes().stream().map(LaneJson::lane).toList(), "next", reply.next());
  }

  static Map<String, Object> lane(LaneStatus lane) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", lane.name());
    json.put("concurrency", lane.limits().concurrency());
    lane.limits()
        .rate()
        .ifPresent(
            rate -> {
              json.put("permits", rate.permits());
              json.put("periodMs", rate.period().toMillis());
              json.put("burst", rate.burst());
            });
    json.put("customLimits", lane.customLimits());
    json.put("paused", lane.paused());
    json.put("waiting", lane.waiting());
    json.put("running", lane.running());
    json.put("failed", lane.failed());
    lane.oldest().ifPresent(time -> json.put("oldest", time.toString()));
    return json;
  }

  static Map<String, Object> failed(Reply reply) {
    return Map.of(
        "instances",
        reply.failed().stream().map(LaneJson::instance).toList(),
        "next",
        reply.next());
  }

  private static Map<String, Object> instance(FailedInstance instance) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", instance.id());
    json.put("lane", instance.lane());
    json.put("step", instance.step());
    json.put("attempts", instance.attempts());
    json.put("error", instance.error());
    json.put("failedAt", instance.failedAt().toString());
    return json;
  }
}
