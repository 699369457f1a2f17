package io.actormesh.throttle.queue;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A deficit round-robin scheduler (Shreedhar and Varghese, 1996) that divides the server's time
 * among flows. A flow is the queue of one caller. As in FQ-CoDel (RFC 8290), newly active flows
 * take precedence, so a caller that sends few requests waits only for the request that is currently
 * running. At least every fourth turn is given to an older flow, so that newly active flows cannot
 * starve the others. Not thread-safe.
 */
final class DeficitRoundRobin {

  private static final int MAX_CONSECUTIVE_NEW_TURNS = 3;

  /**
   * The minimum run time charged per request, so that even very fast requests use up their caller's
   * time slice.
   */
  private static final long MIN_CHARGE_NANOS = 1000;

  /**
   * The maximum number of scheduling rounds that a caller must skip after exceeding its time slice,
   * regardless of how long its requests ran.
   */
  private static final int MAX_SKIPPED_ROUNDS = 16;

  /** The length up to which a flow can be expedited, which bounds a heavy caller's advantage. */
  private static final int MAX_EXPEDITED_FLOW = 4;

  private final FlowTable flows = new FlowTable();
  private final ArrayDeque<Flow> newFlows = new ArrayDeque<>();
  private final ArrayDeque<Flow> oldFlows = new ArrayDeque<>();
  private final ArrayDeque<QueuedWork> expedited = new ArrayDeque<>();
  private @Nullable Flow current;
  private int consecutiveExpeditedTurns;
  private int consecutiveNewTurns;
  private int queued;

  /**
   * The time slice (quantum) that each flow receives per round. It is a moving average of the run
   * time per request.
   */
  private long quantumNanos = MIN_CHARGE_NANOS;

  boolean isEmpty() {
    return queued == 0;
  }

  /**
   * Adds a request to its flow.
   *
   * @param expedite whether the flow takes precedence until this request has been taken. The whole
   *     flow advances, because the requests of a caller must stay in order
   */
  void add(QueuedWork entry, boolean expedite) {
    queued++;
    Flow flow = flows.getOrCreate(entry.flow());
    flow.add(entry);
    flow.weight = entry.weight();
    if (expedite && flow.size <= MAX_EXPEDITED_FLOW) {
      expedited.add(entry);
    }
    if (!flow.scheduled) {
      flow.scheduled = true;
      flow.deficitNanos = quantumNanos;
      newFlows.add(flow);
    }
  }

  /**
   * Returns the flow from which the next request must be taken. At least one request must be
   * queued.
   */
  Flow next() {
    queued--;
    while (!expedited.isEmpty() && expedited.element().taken) {
      expedited.remove();
    }
    if (!expedited.isEmpty() && consecutiveExpeditedTurns++ < MAX_CONSECUTIVE_NEW_TURNS) {
      current = flows.getOrCreate(expedited.element().flow());
      return current;
    }
    consecutiveExpeditedTurns = 0;
    return nextInTurn();
  }

  private Flow nextInTurn() {
    while (true) {
      boolean isNew =
          !newFlows.isEmpty()
              && (consecutiveNewTurns < MAX_CONSECUTIVE_NEW_TURNS || oldFlows.isEmpty());
      ArrayDeque<Flow> list = isNew ? newFlows : oldFlows;
      Flow flow = requireNonNull(list.peek());
      if (!flow.isEmpty() && flow.deficitNanos > 0) {
        consecutiveNewTurns = isNew ? consecutiveNewTurns + 1 : 0;
        current = flow;
        return flow;
      }
      list.remove();
      if (flow.isEmpty() && !isNew) {
        remove(flow);
      } else {
        // A flow from newFlows moves to oldFlows even if it is empty. If it were removed instead, a
        // caller that sends one request at a time would always count as new and take precedence.
        flow.deficitNanos =
            Math.max(flow.deficitNanos, -MAX_SKIPPED_ROUNDS * quantumNanos) + quantumNanos;
        oldFlows.add(flow);
      }
    }
  }

  /**
   * Records that a request is being removed from the queue outside the round-robin order, and
   * returns the request's flow.
   */
  Flow takeOutOfTurn(QueuedWork entry) {
    queued--;
    return flows.getOrCreate(entry.flow());
  }

  void recordRunTime(long nanos) {
    long charge = Math.max(MIN_CHARGE_NANOS, nanos);
    quantumNanos += (charge - quantumNanos) / 8;
    if (current != null) {
      current.deficitNanos -= charge / current.weight;
    }
  }

  /** Resets all flows. Must be called only when no requests are queued. */
  void reset() {
    if (current == null) {
      return;
    }
    current = null;
    consecutiveNewTurns = 0;
    newFlows.forEach(this::remove);
    oldFlows.forEach(this::remove);
    expedited.clear();
    newFlows.clear();
    oldFlows.clear();
  }

  private void remove(Flow flow) {
    flow.scheduled = false;
    flows.remove(flow);
  }
}
