package io.actormesh.runtime.check;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * The types of findings that a mesh check reports. The codes are stable across releases. {@code
 * docs/reference/errors.md} shows each {@link #meaning()}, followed by the first paragraph of the
 * constant's Javadoc.
 */
public enum FindingCode {
  /**
   * This is always an {@code error} and the first finding. See {@code
   * docs/reference/errors.md#missing-majority}.
   *
   * <p>The finding names the nodes without a majority and the missing nodes, and includes the
   * failed calls to stateful services.
   */
  NO_MAJORITY("CHECK-NO-MAJORITY", "A node is not part of a majority of its mesh."),
  /**
   * The check opens a link to every node that hosts a service, which reveals blocked or unmapped
   * link ports.
   */
  UNREACHABLE("CHECK-UNREACHABLE", "A node is unreachable or does not respond."),
  /** Panic mode is {@code info} once the service's calls succeed again. */
  NO_ENDPOINT("CHECK-NO-ENDPOINT", "A service has no available instance, or is in panic mode."),
  CONTRACTS("CHECK-CONTRACTS", "Nodes host a service with different contracts."),
  POLICIES("CHECK-POLICIES", "A policy is not applied on all nodes."),
  /**
   * The severity is {@code info} until no node has changed its state for 30 minutes. See {@code
   * docs/reference/errors.md#compared-settings}.
   */
  CONFIGURATION(
      "CHECK-CONFIGURATION", "Nodes have different settings for a service or for membership."),
  DATABASE("CHECK-DATABASE", "The database of durable entities is unavailable."),
  /** More than 90% of the old generation is in use, both now and after its last collection. */
  HEAP("CHECK-HEAP", "A node's heap stays nearly full after garbage collections."),
  /**
   * The severity is {@code info} once a node with the same name has joined. Only a node that
   * witnessed the loss reports it.
   *
   * <p>The finding names the called services that no other node hosts.
   */
  LOST("CHECK-LOST", "A node was removed without a drain in the last 5 minutes."),
  /**
   * See {@code docs/reference/errors.md#which-calls-count-as-failed}.
   *
   * <p>For an external service, the finding names the endpoints from a sample of the last two
   * minutes' failed calls. An endpoint that did not respond appears with its error code, if the
   * node that runs the check declares the service.
   */
  FAILURES(
      "CHECK-FAILURES",
      "More than 1% of a service's calls fail, excluding the errors of external clients."),
  LIMITS(
      "CHECK-LIMITS",
      "Limits reject more than 1% of a service's calls or of an ingress's requests."),
  /**
   * The severity is {@code info} unless it causes failed calls. See {@code
   * docs/how-to/load-shedding.md#finding-the-holder}.
   */
  CAPACITY("CHECK-CAPACITY", "A service, operation or key holds a limit that is rejecting work."),
  /** These are the limits in {@code services.default}. */
  ACCESS("CHECK-ACCESS", "An external service is exempt from the default limits."),
  FAULTS("CHECK-FAULTS", "A policy injects faults into the calls of a service."),
  /**
   * The median latency must also be at least 5 ms higher. A node is exempt for two minutes after
   * its start, because its JVM is cold.
   */
  SLOW("CHECK-SLOW", "A service is at least five times slower on one node than on the others."),
  /**
   * The {@code write} role also sees the keys and the stack. See {@code
   * docs/concepts/fault-isolation.md#stuck-handlers}.
   *
   * <p>The finding names the node, the operation, up to five keys and the top stack frames of the
   * oldest stuck handler. At most ten operations are listed per node.
   */
  STUCK("CHECK-STUCK", "A handler is stuck, and its timeout has expired."),
  FAILING_KEYS("CHECK-FAILING-KEYS", "A consumer fails to handle an event of at least one key."),
  /** The severity is {@code info} while jobs wait in lanes, whose limits delay them by design. */
  BACKLOG("CHECK-BACKLOG", "An event has been pending for a consumer for more than 5 minutes."),
  /**
   * The severity is {@code info} while some nodes run the consumer and its backlog is less than 5
   * minutes old.
   */
  CONSUMER_STOPPED(
      "CHECK-CONSUMER-STOPPED",
      "A registered consumer does not run on every node that hosts its source."),
  /**
   * The severity is {@code info} while no failing instance is stuck. It replaces {@code
   * CHECK-FAILING-KEYS} and {@code CHECK-BACKLOG} for the workflow's consumer.
   *
   * <p>The finding names up to five stuck instances with their steps. The {@code read} role sees
   * only the steps.
   */
  STUCK_WORKFLOW(
      "CHECK-STUCK-WORKFLOW", "The step of a workflow instance is missing or keeps failing."),
  /** The severity is always {@code info}. */
  FAILED_INSTANCES("CHECK-FAILED-INSTANCES", "The last retry of a workflow instance has failed."),
  /**
   * The {@code write} role also sees up to five keys. See {@code
   * docs/how-to/entities.md#snapshots}.
   *
   * <p>The keys are those whose wrong snapshots a node has not discarded. Until the node restarts,
   * the finding also reports a modified state that an entity has served, and the reason why
   * entities save no snapshots. The latter is {@code info} while the nodes run different versions.
   */
  SNAPSHOTS("CHECK-SNAPSHOTS", "An entity's state differs from its events, or cannot be saved."),
  /**
   * The setting {@code warn-before} determines how soon. See {@code
   * docs/operations/running-nodes.md#certificate-renewal}.
   */
  CERTIFICATES("CHECK-CERTIFICATES", "A certificate has expired or will expire soon."),
  /**
   * The severity is {@code info} until no node has changed its state for 30 minutes, which
   * indicates a stalled update.
   */
  VERSIONS("CHECK-VERSIONS", "Nodes run different versions of the application."),
  /**
   * The reference is the node that runs the check. A difference from the database's clock is a
   * {@code CHECK-WARNING}.
   */
  CLOCKS("CHECK-CLOCKS", "A node's clock is off by more than 1 s."),
  /** See {@code docs/how-to/entities.md#slow-and-stuck-entities}. */
  HANDOFF("CHECK-HANDOFF", "An entity has not stopped within 5 s after its partition moved."),
  /** The severity is {@code info} until the drain has lasted 5 minutes. */
  DRAINING("CHECK-DRAINING", "A node is leaving the mesh."),
  /** A JVM pause or a failed write is reported for a minute. */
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
