package io.actormesh.runtime.node.network;

import io.actormesh.router.Endpoint;
import io.actormesh.router.resilience.EjectionCause;
import io.actormesh.router.resilience.EjectionListener;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Logs and counts the outlier ejections of a service. */
final class ServiceOutliers implements EjectionListener {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(ServiceOutliers.class);

  private final String service;
  private final Runnable changeListener;
  private final Map<EjectionCause, Long> ejections = new ConcurrentHashMap<>();

  /**
   * Creates a listener for the given service.
   *
   * @param changeListener invoked after each ejection, restoration or change of panic mode
   */
  ServiceOutliers(String service, Runnable changeListener) {
    this.service = service;
    this.changeListener = changeListener;
  }

  @Override
  public void onEjected(Endpoint endpoint, EjectionCause cause) {
    var unused = ejections.merge(cause, 1L, Long::sum);
    LOG.warn("Ejected endpoint {} of {}: {}", endpoint, service, endpoint.exclusion());
    changeListener.run();
  }

  @Override
  public void onReadmitted(Endpoint endpoint) {
    LOG.info("Restored ejected endpoint {} of {}", endpoint, service);
    changeListener.run();
  }

  @Override
  public void onPanicModeChanged(boolean entered) {
    if (entered) {
      LOG.warn(
          "Panic mode: too many endpoints of {} are failing, so outlier ejection is suspended",
          service);
    } else {
      LOG.info("Panic mode ended: enough endpoints of {} are responding", service);
    }
    changeListener.run();
  }

  /** Returns the number of ejections by cause. */
  Map<String, Long> ejections() {
    Map<String, Long> counts = new TreeMap<>();
    for (EjectionCause cause : EjectionCause.values()) {
      String name = cause.name().toLowerCase(Locale.ROOT).replace('_', '-');
      counts.put(name, ejections.getOrDefault(cause, 0L));
    }
    return counts;
  }
}
