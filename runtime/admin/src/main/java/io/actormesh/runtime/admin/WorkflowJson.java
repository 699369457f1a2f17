package io.actormesh.runtime.admin;

import com.fasterxml.jackson.databind.util.RawValue;
import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.WorkflowReport;
import io.actormesh.runtime.events.admin.WorkflowRequest;
import io.actormesh.runtime.state.WorkflowIndex;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Builds the response bodies of the routes under {@code /mesh/v1/workflows}. */
final class WorkflowJson {

  private WorkflowJson() {}

  static Map<String, Object> list(Listing listing, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "workflows", listing.workflows().stream().map(each -> workflow(each.status())).toList());
    json.put("missing", listing.missing());
    json.put("warnings", ConsumerJson.warnings(listing.workflows(), ConsumerStatus::service, now));
    return json;
  }

  private static Map<String, Object> workflow(ConsumerStatus consumer) {
    WorkflowIndex.Counts counts = Objects.requireNonNull(consumer.instances());
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", consumer.service());
    json.put("running", counts.running());
    json.put("retrying", counts.retrying());
    json.put("failing", consumer.parkedKeys());
    json.put("stuck", counts.stuck());
    json.put("failed", counts.failed());
    json.put("consumer", consumer.name());
    ConsumerJson.addState(json, consumer);
    return json;
  }

  static Map<String, Object> page(
      ConsumerStatus workflow, WorkflowRequest.Reply reply, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "instances", reply.instances().stream().map(it -> instance(workflow, it, now)).toList());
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

  static Map<String, Object> instance(
      ConsumerStatus workflow, WorkflowReport instance, Instant now) {
    Map<String, Object> json = position(instance);
    json.put("lane", Objects.requireNonNullElse(instance.lane(), ""));
    json.put("task", WorkState.task(instance));
    putTime(json, "since", instance.since());
    json.put("attempts", instance.attempts());
    json.put("error", instance.error());
    WorkState.of(workflow, instance, now).addTo(json);
    putTime(json, "due", instance.due());
    json.put("stuck", instance.stuck());
    WorkflowReport.Details details = instance.details();
    if (details != null) {
      json.put("reason", details.reason());
      json.put("history", details.history().stream().map(WorkflowJson::entry).toList());
      json.put("remaining", details.remaining());
      json.put("state", new RawValue(details.state()));
      json.put("warnings", warnings(workflow, instance, details));
    }
    return json;
  }

  private static List<String> warnings(
      ConsumerStatus workflow, WorkflowReport instance, WorkflowReport.Details details) {
    List<String> warnings = new ArrayList<>();
    if (!details.remaining().isEmpty() && (workflow.paused() || instance.lanePaused())) {
      warnings.add(
          (workflow.paused() ? "The workflow" : "The lane '" + instance.lane() + "'")
              + " is paused, so no attempt starts until it is resumed.");
    }
    if (!details.reason().isEmpty() && !instance.phase().equals("COMPLETED")) {
      String introduction =
          switch (instance.phase()) {
            case "RUNNING", "FAILED" ->
                "A cancellation waits for the outcome of the current step: ";
            case "ABANDONED" ->
                "The instance was abandoned, and its last step may have taken effect: ";
            default -> "Reason for the compensation: ";
          };
      warnings.add(introduction + details.reason());
    }
    return warnings;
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
