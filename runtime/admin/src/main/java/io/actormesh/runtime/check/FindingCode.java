package io.actormesh.runtime.check;

import com.fasterxml.jackson.annotation.JsonValue;

/** The types of findings that a mesh check reports. The codes are stable across releases. */
public enum FindingCode {
  NO_MAJORITY("CHECK-NO-MAJORITY", "A node is not part of a majority of its mesh."),
  UNREACHABLE("CHECK-UNREACHABLE", "A node is unreachable or does not respond."),
  NO_ENDPOINT("CHECK-NO-ENDPOINT", "A service has no available instance, or is in panic mode."),
  CONTRACTS("CHECK-CONTRACTS", "Nodes host a service with different contracts."),
  POLICIES("CHECK-POLICIES", "A policy is not applied on all nodes."),
  CONFIGURATION(
      "CHECK-CONFIGURATION", "Nodes have different settings for a service or for membership."),
  DATABASE("CHECK-DATABASE", "The database of durable entities is unavailable."),
  HEAP("CHECK-HEAP", "A node's heap stays nearly full after garbage collections."),
  LOST("CHECK-LOST", "A node was removed without a drain in the last 5 minutes."),
  FAILURES(
      "CHECK-FAILURES",
      "More than 1% of a service's calls fail, excluding the errors of external clients."),
  LIMITS(
      "CHECK-LIMITS",
      "Limits reject more than 1% of a service's calls or of an ingress's requests."),
  CAPACITY("CHECK-CAPACITY", "A service, operation or key holds a limit that is rejecting work."),
  ACCESS("CHECK-ACCESS", "An external service is exempt from the default limits."),
  FAULTS("CHECK-FAULTS", "A policy injects faults into the calls of a service."),
  SLOW("CHECK-SLOW", "A service is at least five times slower on one node than on the others."),
  STUCK("CHECK-STUCK", "A handler is stuck, and its timeout has expired."),
  FAILING_KEYS("CHECK-FAILING-KEYS", "A consumer fails to handle an event of at least one key."),
  BACKLOG("CHECK-BACKLOG", "An event has been pending for a consumer for more than 5 minutes."),
  CONSUMER_STOPPED(
      "CHECK-CONSUMER-STOPPED",
      "A registered consumer does not run on every node that hosts its source."),
  STUCK_WORKFLOW(
      "CHECK-STUCK-WORKFLOW", "The step of a workflow instance is missing or keeps failing."),
  FAILED_INSTANCES("CHECK-FAILED-INSTANCES", "The last retry of a workflow instance has failed."),
  SNAPSHOTS("CHECK-SNAPSHOTS", "An entity's state differs from its events, or cannot be saved."),
  CERTIFICATES("CHECK-CERTIFICATES", "A certificate has expired or will expire soon."),
  VERSIONS("CHECK-VERSIONS", "Nodes run different versions of the application."),
  CLOCKS("CHECK-CLOCKS", "A node's clock is off by more than 1 s."),
  HANDOFF("CHECK-HANDOFF", "An entity has not stopped within 5 s after its partition moved."),
  DRAINING("CHECK-DRAINING", "A node is leaving the mesh."),
  WARNING("CHECK-WARNING", "A node reports a warning.");

  private final String code;
  private final String meaning;

  FindingCode(String code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  /** Returns the stable code. */
  @JsonValue
  public String code() {
    return code;
  }

  /** Returns a one-sentence description of this type of finding. */
  public String meaning() {
    return meaning;
  }
}
