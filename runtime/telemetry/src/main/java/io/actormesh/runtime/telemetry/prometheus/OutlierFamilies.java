package io.actormesh.runtime.telemetry.prometheus;

import io.actormesh.runtime.telemetry.OutlierSnapshot;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Counter;
import io.actormesh.runtime.telemetry.prometheus.MetricFamily.Gauge;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.List;

/** The metric families of outlier ejection. */
final class OutlierFamilies {

  private OutlierFamilies() {}

  static List<MetricFamily> of(List<OutlierSnapshot> services) {
    Counter ejections = new Counter("mesh_ejections", "Number of endpoint ejections, by cause.");
    Gauge ejected = new Gauge("mesh_ejected", "Number of endpoints that are currently ejected.");
    Gauge panic =
        new Gauge(
            "mesh_panic",
            "Whether ejections are ignored because too many endpoints are failing (1) or not (0).");
    for (OutlierSnapshot service : services) {
      Labels labels = Labels.of("service", service.service());
      service
          .ejections()
          .forEach((cause, count) -> ejections.add(labels.add("cause", cause), count));
      ejected.add(labels, service.ejected());
      panic.add(labels, service.panic() ? 1 : 0);
    }
    return List.of(ejections, ejected, panic);
  }
}
