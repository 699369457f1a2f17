package io.actormesh.runtime.telemetry;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.memory.MemoryUsage;
import io.actormesh.test.VirtualTime;
import io.actormesh.throttle.share.LimitHolder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A factory for metrics in which every metric family has at least one sample. */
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
            MetricSource.OUTLIERS,
            () -> List.of(new OutlierSnapshot("stock", 1, false, Map.of("failures", 2L))));
    metrics
        .sources()
        .register(
            MetricSource.INSTANCE_ATTRIBUTES,
            () -> List.of(new InstanceAttributes("stock", "n1/0", "eu", "1", Map.of("a/b", "c"))));
    metrics
        .sources()
        .register(MetricSource.MIRRORS, () -> List.of(new MirrorSnapshot("stock", 7, 1, 0, 0)));
    metrics
        .sources()
        .register(
            MetricSource.QUOTAS,
            () -> List.of(new QuotaSnapshot("stock", "all", "", 1000, 100, 250.5, 1, 20, 3)));
    metrics
        .sources()
        .register(
            MetricSource.STREAM_QUOTAS,
            () -> List.of(new StreamQuotaSnapshot("partner", 100, 33.3, 20, false)));
    metrics
        .sources()
        .register(
            MetricSource.STUCK_HANDLERS,
            () -> List.of(new StuckHandlerCount("carts", "checkout", 1)));
    metrics
        .sources()
        .register(
            MetricSource.VITALS, () -> new VitalsSnapshot(2_500_000_000L, Map.of("service", 0L)));
    metrics
        .sources()
        .register(
            MetricSource.HEALTH_CHECKS,
            () -> List.of(new HealthCheckSnapshot("stock", "database", true)));
    metrics
        .sources()
        .register(
            MetricSource.CALLERS,
            () -> List.of(new CallerLimitsSnapshot("stock", 2, 5, 1, List.of(LIMIT))));
    metrics
        .sources()
        .register(
            MetricSource.EXTERNAL_SERVICES,
            () -> List.of(new ExternalLimitsSnapshot("billing", List.of(LIMIT))));
    HedgeSnapshot hedges =
        new HedgeSnapshot("stock", "find", 5_000_000, 3, 2, 1, Map.of("budget", 1L));
    metrics.sources().register(MetricSource.HEDGES, () -> List.of(hedges));
    metrics.limitHolders().record(new LimitHolder("throttle.queue", 64, "carts", "add", "c1", 60));
    metrics.addMemoryBudget(() -> new MemoryUsage("request-bodies", 1 << 20, 4096, 8192, 3));
    metrics
        .sources()
        .register(
            MetricSource.INGRESS_LIMITS,
            () -> List.of(new HardLimitUsage("ingress.max-in-flight", 1024, 7)));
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
    metrics.idempotency().recordIgnoredKey("POST /cart/get");
    metrics.output("spans").written(3);
    IngressStats route = metrics.ingress("POST /stock/reserve");
    route.recordStart();
    route.recordStart();
    route.recordEnd(200, 3_000_000);
    route.streams().recordStart();
    route.streams().recordElements(3, 1);
    route.streams().recordEnd(StreamEnd.COMPLETED);
    metrics
        .sources()
        .register(
            MetricSource.INGRESS_CERTIFICATE,
            () -> Optional.of(new CertificateSnapshot(Instant.EPOCH, 2, false)));
    metrics
        .sources()
        .register(
            MetricSource.CLUSTER_CERTIFICATE,
            () -> Optional.of(new CertificateSnapshot(Instant.EPOCH, 1, true)));
    PersistenceStats persistence = new PersistenceStats("cart", ticker);
    persistence.written(0, 2_000_000, true);
    persistence.recovered(0, 5_000_000, false);
    StateSnapshot.Database database = new StateSnapshot.Database(true, Map.of("active", 1));
    metrics
        .sources()
        .register(
            MetricSource.STATE,
            () ->
                new StateSnapshot(
                    List.of(persistence.snapshot()), Optional.of(database), Map.of("cart", 2L)));
    DeliveryDelays delays = new DeliveryDelays();
    delays.record(3);
    var deliveries = new ConsumerDeliverySnapshot("mail", "cart", 1, 2, 0, 0, delays.snapshot());
    var backlog = new ConsumerBacklogSnapshot("mail", "cart", 5, Duration.ofSeconds(9), 1, 2);
    metrics.sources().register(MetricSource.CONSUMER_DELIVERIES, () -> List.of(deliveries));
    metrics.sources().register(MetricSource.CONSUMER_BACKLOGS, () -> List.of(backlog));
    return metrics;
  }
}
