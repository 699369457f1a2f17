package io.actormesh.runtime.ingress;

import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.ingress.observe.IngressObserver;
import io.actormesh.runtime.telemetry.CertificateSnapshot;
import io.actormesh.runtime.telemetry.SpoolStats;
import io.actormesh.runtime.telemetry.StreamEnd;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * An observer that records ingress events for assertions. A completed request is recorded as its
 * route and status, separated by a space.
 */
public final class RecordingObserver implements IngressObserver {

  public final List<String> completedRequests = new CopyOnWriteArrayList<>();
  final List<String> startedRequests = new CopyOnWriteArrayList<>();
  final List<String> startedStreams = new CopyOnWriteArrayList<>();
  public final List<String> closedStreams = new CopyOnWriteArrayList<>();
  final AtomicLong sent = new AtomicLong();
  public final AtomicLong received = new AtomicLong();

  public final List<String> rejected = new CopyOnWriteArrayList<>();

  @Override
  public void onRejected(String reason) {
    rejected.add(reason);
  }

  final List<FailureCode> exceededLimits = new CopyOnWriteArrayList<>();

  @Override
  public void onLimitExceeded(FailureCode code) {
    exceededLimits.add(code);
  }

  public final List<String> abortReasons = new CopyOnWriteArrayList<>();

  @Override
  public void onConnectionAborted(String reason) {
    abortReasons.add(reason);
  }

  volatile Supplier<CertificateSnapshot> certificate =
      () -> {
        throw new IllegalStateException("TLS is not enabled");
      };

  @Override
  public void registerCertificate(Supplier<CertificateSnapshot> source) {
    certificate = source;
  }

  volatile Supplier<SpoolStats> spool = () -> new SpoolStats(0, 0, 0);

  @Override
  public void registerSpool(Supplier<SpoolStats> source) {
    spool = source;
  }

  @Override
  public RouteObserver route(String route) {
    return new RouteObserver() {
      @Override
      public void begin() {
        startedRequests.add(route);
      }

      @Override
      public void end(int status, long nanos) {
        completedRequests.add(route + " " + status);
      }

      @Override
      public void streamBegin() {
        startedStreams.add(route);
      }

      @Override
      public void streamElements(long out, long in) {
        sent.addAndGet(out);
        received.addAndGet(in);
      }

      @Override
      public void streamEnd(StreamEnd outcome) {
        closedStreams.add(route + " " + outcome.label());
      }
    };
  }
}
