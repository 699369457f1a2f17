package io.actormesh.runtime.admin;

import com.fasterxml.jackson.databind.util.RawValue;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.events.admin.WorkflowRequest;
import io.actormesh.runtime.state.WorkflowIndex;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the response bodies of the routes under {@code /mesh/v1/workflows}. */
final class WorkflowJson {

  private WorkflowJson() {}

  static Map<String, Object> list(Listing listing) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "workflows", listing.workflows().stream().map(each -> workflow(each.status())).toList());
    json.put("missing", listing.missing());
    return json;
  }

  private static Map<String, Object> workflow(ConsumerStatus consumer) {
    WorkflowIndex.Counts counts = Objects.requireNonNull(consumer.instances());
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", consumer.service());
    json.put("running", counts.running());
    json.put("failing", consumer.parkedKeys());
    json.put("stuck", counts.stuck());
    json.put("failed", counts.failed());
    json.put("runningOn", consumer.runningOn());
    json.put("paused", consumer.paused());
    return json;
  }

  static Map<String, Object> page(WorkflowRequest.Reply reply) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("instances", reply.instances().stream().map(WorkflowJson::instance).toList());
    json.put("next", reply.next());
    return json;
  }

  static Map<String, Object> position(WorkflowReport instance) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("id", instance.id());
    json.put("phase", instance.phase());
    json.put("step", instance.step());
    return json;
  }

  static Map<String, Object> instance(WorkflowReport instance) {
    Map<String, Object> json = position(instance);
    putTime(json, "since", instance.since());
    json.put("attempts", instance.attempts());
    json.put("error", instance.error());
    putTime(json, "nextAttempt", instance.nextAttempt());
    putTime(json, "due", instance.due());
    json.put("stuck", instance.stuck());
    WorkflowReport.Details details = instance.details();
    if (details != null) {
      json.put("lane", Objects.requireNonNullElse(details.lane(), ""));
      json.put("reason", details.reason());
      json.put("history", details.history().stream().map(WorkflowJson::entry).toList());
      json.put("remaining", details.remaining());
      json.put("state", new RawValue(details.state()));
    }
    return json;
  }

  private static Map<String, Object> entry(WorkflowReport.Entry entry) {
    Map<String, Object> json = new LinkedHashMap<>();
    putTime(json, "since", entry.since());
    putTime(json, "time", entry.time());
    json.put("step", entry.step());
    json.put("kind", entry.kind());
    json.put("outcome", entry.outcome());
    json.put("detail", entry.detail());
    return json;
  }

  private static void putTime(Map<String, Object> json, String name, @Nullable Instant time) {
    if (time != null) {
      json.put(name, time.toString());
    }
  }
}
