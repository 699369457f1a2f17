package io.actormesh.testkit;

/**
 * A kind of fault that {@link MeshCluster#injectFaults} injects. The delivery guarantees allow each
 * of them in production. Later releases may add kinds.
 */
public enum FaultKind {

  /**
   * A refusal of a call's first attempt, as by a restarting instance. The attempt fails with {@code
   * MESH-NO-ROUTE} and {@code Started.NO}, and the mesh retries it.
   */
  REFUSED_ATTEMPT,

  /**
   * The loss of a reply after the handler has run, as on a broken connection. The attempt fails
   * with {@code MESH-ENDPOINT-LOST} and {@code Started.MAYBE}. The mesh retries an idempotent or
   * deduplicated operation; for any other operation, the caller receives the failure.
   */
  LOST_REPLY,

  /**
   * A second delivery of an event to a consumer, a view or a topic subscription, as after a crash
   * before the acknowledgement.
   */
  REPEATED_EVENT,

  /** A second delivery of a reminder that its entity has already handled. */
  REPEATED_REMINDER,

  /**
   * The passivation of an idle persistent entity before a call, so that the call runs in a new
   * actor that has recovered the stored state.
   */
  RECOVERY,

  /**
   * A lasting failure of the calls that handlers make to one operation and entity. Either all
   * attempts are refused, or all replies are lost. Only {@link MeshCluster#advance} shortens it, so
   * a plan has to request this kind, as with {@link FaultPlan#withOutages}.
   */
  OUTAGE
}
