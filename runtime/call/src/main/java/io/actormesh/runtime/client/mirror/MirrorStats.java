package io.actormesh.runtime.client.mirror;

import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/**
 * The results of the mirrored calls to one service. At most 64 mirrored calls are in flight, and
 * additional mirrored calls are dropped. This class is thread-safe.
 */
public final class MirrorStats {

  private static final int MAX_IN_FLIGHT = 64;
  private static final int MAX_MISMATCHES = 20;

  private final AtomicInteger inFlight = new AtomicInteger();
  private final LongAdder same = new LongAdder();
  private final LongAdder different = new LongAdder();
  private final LongAdder failed = new LongAdder();
  private final LongAdder shed = new LongAdder();
  private final Deque<MirroredCall> mismatches = new ArrayDeque<>();

  /**
   * Tries to reserve an in-flight slot for a mirrored call. If this method returns true, the caller
   * must release the slot by recording a reply, a failure or a drop.
   */
  public boolean tryAcquire() {
    if (inFlight.incrementAndGet() <= MAX_IN_FLIGHT) {
      return true;
    }
    inFlight.decrementAndGet();
    shed.increment();
    return false;
  }

  /** Records that a mirrored call was dropped after its slot had been reserved. */
  public void recordDropped() {
    shed.increment();
    inFlight.decrementAndGet();
  }

  /** Compares the reply to a mirrored call with the original reply and records the result. */
  public void recordReply(
      byte[] reply,
      byte[] mirroredReply,
      Set<String> ignore,
      boolean includeValues,
      MirroredCall call) {
    List<String> differences =
        ReplyComparison.differences(reply, mirroredReply, ignore, includeValues);
    if (differences.isEmpty()) {
      same.increment();
    } else {
      different.increment();
      addMismatch(call, differences);
    }
    inFlight.decrementAndGet();
  }

  /** Records that a mirrored call failed although the original call succeeded. */
  public void recordFailure(MirroredCall call, String reason) {
    failed.increment();
    addMismatch(call, List.of(reason));
    inFlight.decrementAndGet();
  }

  /**
   * Returns the most recent mirrored calls that failed or received a different reply, newest first.
   */
  public List<MirroredCall> mismatches() {
    synchronized (mismatches) {
      return new ArrayList<>(mismatches);
    }
  }

  /** Writes the counters. */
  public void writeMetrics(String service, MetricWriter out) {
    out.with("service", service)
        .counters(
            "mesh_mirrored",
            "Number of mirrored calls. `result` is `same`, `different`, `failed` (only the"
                + " mirrored call failed) or `shed` (too many were in flight).",
            "result",
            Map.of("same", same, "different", different, "failed", failed, "shed", shed));
  }

  private void addMismatch(MirroredCall call, List<String> differences) {
    synchronized (mismatches) {
      mismatches.addFirst(
          new MirroredCall(
              call.operation(),
              call.group(),
              call.endpoint(),
              call.copiedTo(),
              differences,
              call.atNanos()));
      if (mismatches.size() > MAX_MISMATCHES) {
        mismatches.removeLast();
      }
    }
  }
}
