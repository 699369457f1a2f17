package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.CallMetrics;
import io.actormesh.runtime.telemetry.MetricSource;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.ArrayList;
import java.util.List;

/**
 * A Prometheus collector that converts the contents of {@link CallMetrics} to metric families on
 * each scrape.
 */
final class MeshCollector implements MultiCollector {

  private final CallMetrics metrics;

  MeshCollector(CallMetrics metrics) {
    this.metrics = metrics;
  }

  @Override
  public MetricSnapshots collect() {
    List<MetricFamily> families = new ArrayList<>();
    families.addAll(EdgeFamilies.of(metrics.edges(), metrics.edgeOverflows()));
    families.addAll(
        CallerFamilies.of(
            metrics.sources().read(MetricSource.CALLERS),
            metrics.sources().read(MetricSource.EXTERNAL_SERVICES)));
    families.addAll(HedgeFamilies.of(metrics.sources().read(MetricSource.HEDGES)));
    families.addAll(IdempotencyFamilies.of(metrics.idempotency()));
    families.addAll(QuotaFamilies.of(metrics.sources().read(MetricSource.QUOTAS)));
    families.addAll(StreamQuotaFamilies.of(metrics.sources().read(MetricSource.STREAM_QUOTAS)));
    families.addAll(HostFamilies.of(metrics.instances(), metrics.hostRejections()));
    families.addAll(ServedFamilies.of(metrics.sources().read(MetricSource.SERVER_LIMITS)));
    families.add(ServedFamilies.denied(metrics.access()));
    families.add(ServedFamilies.holders(metrics.limitHolders().recent()));
    InfoFamily info = new InfoFamily();
    metrics.sources().read(MetricSource.INSTANCE_ATTRIBUTES).forEach(info::add);
    families.add(info);
    families.add(CallerFamilies.mirrored(metrics.sources().read(MetricSource.MIRRORS)));
    families.addAll(OutlierFamilies.of(metrics.sources().read(MetricSource.OUTLIERS)));
    families.add(HealthFamilies.checks(metrics.sources().read(MetricSource.HEALTH_CHECKS)));
    families.addAll(HealthFamilies.of(metrics.sources().read(MetricSource.VITALS)));
    families.add(HealthFamilies.stuck(metrics.sources().read(MetricSource.STUCK_HANDLERS)));
    families.addAll(StateFamilies.of(metrics.sources().read(MetricSource.STATE)));
    families.addAll(
        ConsumerFamilies.backlogs(metrics.sources().read(MetricSource.CONSUMER_BACKLOGS)));
    families.addAll(
        ConsumerFamilies.deliveries(metrics.sources().read(MetricSource.CONSUMER_DELIVERIES)));
    families.addAll(LinkFamilies.of(metrics.links()));
    families.addAll(LinkFamilies.of(metrics.traffic().snapshot()));
    families.addAll(
        IngressFamilies.of(
            metrics.routes(),
            metrics.ingressLimited(),
            metrics.ingressRejections(),
            metrics.ingressAborts()));
    families.addAll(IngressFamilies.of(metrics.sources().read(MetricSource.INGRESS_LIMITS)));
    families.addAll(MemoryFamilies.of(metrics.memoryBudgets()));
    families.addAll(OutputFamilies.of(metrics.outputs()));
    metrics
        .sources()
        .read(MetricSource.INGRESS_CERTIFICATE)
        .map(certificate -> CertificateFamilies.of("mesh_ingress", "ingress", certificate))
        .ifPresent(families::addAll);
    metrics
        .sources()
        .read(MetricSource.CLUSTER_CERTIFICATE)
        .map(certificate -> CertificateFamilies.of("mesh_cluster", "cluster", certificate))
        .ifPresent(families::addAll);
    return new MetricSnapshots(families.stream().map(MetricFamily::snapshot).toList());
  }
}
