package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.test.VirtualTime;
import io.actormesh.throttle.share.LimitHolder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A factory for metrics in which every metric family of this module has at least one sample. */
final class SampleMetrics {

  private enum State {
    CONNECTING,
    UP
  }

  private static final LimitSnapshot LIMIT =
      new LimitSnapshot(
          "throttle.rate", 100, 0, Map.of(Priority.NORMAL, 3L), Map.of(Priority.SHEDDABLE, 1L));

  private static final InstanceLoad LOAD =
      new InstanceLoad(
          "stock",
          0,
          3,
          1,
          5_000_000,
          40,
          Map.of(Priority.NORMAL, 12),
          List.of(new HardLimitUsage("throttle.queue", 1024, 3)),
          8);

  private SampleMetrics() {}

  static CallMetrics create(VirtualTime ticker) {
    CallMetrics metrics = new CallMetrics(ticker, TelemetrySettings.DEFAULTS);
    EdgeStats edge = metrics.edge("cart", "stock", "reserve", "n1/0");
    edge.recordStart();
    edge.recordStart();
    edge.recordEnd(null, 1_000_000, 100, 200);
    edge.recordEnd(FailureCode.DEADLINE, 15_000_000_000L, 100, 0);
    edge.recordStart();
    edge.streamOpened();
    edge.streamElement();
    edge.streamEnded(FailureCode.CANCELLED);
    HostStats host = metrics.hosted("stock", 0);
    host.recordStart(20_000);
    host.recordReply(700_000, false);
    host.recordRejection("QUEUE_FULL", Priority.NORMAL);
    host.recordShadowRejection(Priority.SHEDDABLE);
    host.recordDuplicateReply();
    host.recordRestart();
    host.streamOpened();
    host.streamElement();
    host.streamEnded("OK");
    metrics.hostRejected("UNKNOWN_SERVICE");
    metrics.access().denialCounter("stock", "reserve", "reports", false).run();
    metrics.sources().register(MetricSource.INSTANCE_LOADS, () -> List.of(LOAD));
    metrics
        .sources()
        .register(
            MetricSource.QUOTAS,
            () -> List.of(new QuotaSnapshot("stock", "all", "", 1000, 100, 250.5, 1, 20, 3)));
    metrics
        .sources()
        .register(
            MetricSource.CALLERS,
            () -> List.of(new CallerLimitsSnapshot("stock", 2, 5, 1, List.of(LIMIT))));

    metrics.limitHolders().record(new LimitHolder("throttle.queue", 64, "carts", "add", "c1", 60));
    metrics.addMemoryBudget(() -> new MemoryUsage("request-bodies", 1 << 20, 4096, 8192, 3));
    metrics
        .sources()
        .register(
            MetricSource.SERVER_LIMITS,
            () -> List.of(new ServedLimitsSnapshot("stock", List.of(LIMIT))));
    metrics.link("n2").state(State.UP);
    metrics.link("n2").connected();
    metrics.traffic().sent(1000, 3);
    metrics.traffic().received(2000, 4);
    metrics.traffic().callerConnected();
    metrics.traffic().dropped("LATE_REPLY");
    metrics.traffic().streams(true).opened();
    metrics.traffic().streams(true).transferred(3, 300);
    metrics.traffic().streams(true).ended(null);
    metrics.ingressLimited("MESH-INGRESS-LIMIT");
    metrics.ingressRejected("expired");
    metrics.ingressConnectionAborted("flood");
    metrics.idempotency().of("cart", "add").record(IdempotencyStats.Result.REPLAYED);

    metrics.output("spans").written(3);
    IngressStats route = metrics.ingress("POST /stock/reserve");
    route.recordStart();
    route.recordStart();
    route.recordEnd(200, 3_000_000);
    route.streams().recordStart();
    route.streams().recordElements(3, 1);
    route.streams().recordEnd(StreamEnd.COMPLETED);
    PersistenceStats persistence = new PersistenceStats("cart", ticker);
    persistence.written(0, 2_000_000, true);
    persistence.recovered(0, 5_000_000, false);
    metrics.add(persistence.snapshot());
    metrics.add(new CertificateSnapshot(Instant.EPOCH, 2, false)::writeIngressMetrics);
    metrics.add(new SpoolStats(4096, 1 << 30, 1)::writeMetrics);
    metrics.certificates().add("admin port", () -> Optional.of(Instant.EPOCH));
    return metrics;
  }
}
