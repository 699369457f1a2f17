package io.actormesh.testkit;

import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.node.MeshNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The fault source that the nodes of a mesh share. It delegates to the latest injection. */
final class MeshFaults implements FaultSource {

  private volatile @Nullable SeededFaults latest;

  /** Starts an injection, and ends the previous one. */
  synchronized SeededFaults start(FaultPlan plan, List<MeshNode> nodes, InstantSource clock) {
    Set<String> hosted = new TreeSet<>();
    nodes.forEach(node -> hosted.addAll(node.services().names()));
    for (String service : plan.services()) {
      if (!hosted.contains(service)) {
        throw new IllegalArgumentException(
            "service: '" + service + "' (expected: one of the hosted services " + hosted + ")");
      }
    }
    latest().ifPresent(SeededFaults::close);
    SeededFaults started = new SeededFaults(plan, clock);
    latest = started;
    return started;
  }

  Optional<SeededFaults> latest() {
    return Optional.ofNullable(latest);
  }

  /** Ends and forgets the latest injection, so that no later test reports it. */
  synchronized void clear() {
    latest().ifPresent(SeededFaults::close);
    latest = null;
  }

  @Override
  public Optional<Fault> next(Point point, String service, String operation, String key) {
    SeededFaults faults = latest;
    return faults == null ? Optional.empty() : faults.next(kindAt(point), service, operation, key);
  }

  @Override
  public Optional<Point> outage(String service, String operation, String key, boolean first) {
    return latest().flatMap(faults -> faults.outage(service, operation, key, first));
  }

  private static FaultKind kindAt(Point point) {
    return switch (point) {
      case ATTEMPT -> FaultKind.REFUSED_ATTEMPT;
      case REPLY -> FaultKind.LOST_REPLY;
      case EVENT -> FaultKind.REPEATED_EVENT;
      case REMINDER -> FaultKind.REPEATED_REMINDER;
      case ENTITY -> FaultKind.RECOVERY;
    };
  }
}
