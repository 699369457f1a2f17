package io.actormesh.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.call.Ticker;
import io.actormesh.runtime.host.instance.HostedServiceStatus;
import io.actormesh.runtime.host.instance.HostedServiceStatus.InstanceStatus;
import io.actormesh.runtime.host.instance.HostedServiceStatus.Lifecycle;
import io.actormesh.runtime.link.LinkObserver.Drop;
import io.actormesh.runtime.link.LinkPeer;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.runtime.policy.ExecutionModel;
import io.actormesh.runtime.telemetry.HostObserver.InstanceObserver;
import io.actormesh.runtime.telemetry.prometheus.PrometheusExporter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsAdaptersTest {

  private static final LinkPeer PEER = new LinkPeer("n2", "127.0.0.1:7355", 1, "127.0.0.1", 9);

  private final CallMetrics metrics =
      new CallMetrics(Ticker.system(), new TelemetrySettings(100, Duration.ZERO));

  @Test
  void countsInstanceEvents() {
    HostMetrics host = new HostMetrics(metrics);
    InstanceObserver instance = host.instance("stock", 1);
    instance.onQueued(10);
    instance.onStarted(1000);
    instance.onReplied(2000, true);
    instance.onStarted(1000);
    instance.onFailed(RefusalReason.FAILED, Priority.NORMAL, 3000);
    instance.onEvicted(RefusalReason.EXPIRED, Priority.NORMAL);
    instance.onRejected(RefusalReason.QUEUE_FULL, Priority.SHEDDABLE);
    instance.onDuplicateReply();
    instance.onLateReply();
    instance.onAbandoned();
    instance.onReplaced();
    HostSnapshot snapshot = metrics.instances().get(0);
    assertThat(snapshot.started()).isEqualTo(2);
    assertThat(snapshot.serviceTime().count()).isEqualTo(2);
    assertThat(snapshot.serviceTimeNanos()).isEqualTo(5000);
    assertThat(snapshot.errors()).isEqualTo(1);
    assertThat(snapshot.restarts()).isEqualTo(1);
    assertThat(snapshot.rejectionsByReason())
        .isEqualTo(Map.of("FAILED", 1L, "EXPIRED", 1L, "QUEUE_FULL", 1L));
    assertThat(snapshot.drops()).hasSize(3);
  }

  @Test
  void callToUnknownServiceIsCountedWithoutServiceName() {
    new HostMetrics(metrics).onRejected("no-such-service", RefusalReason.UNKNOWN_SERVICE);
    assertThat(metrics.hostRejections()).isEqualTo(Map.of("UNKNOWN_SERVICE", 1L));
    try (PrometheusExporter exporter = new PrometheusExporter(metrics)) {
      assertThat(exporter.scrape("").text()).doesNotContain("no-such-service");
    }
  }

  @Test
  void convertsHostStatusToInstanceLoads() {
    Map<Priority, Integer> limits = Map.of(Priority.NORMAL, 12);
    List<HardLimitUsage> hardLimits = List.of(new HardLimitUsage("throttle.queue", 1024, 5));
    InstanceStatus instance =
        new InstanceStatus(
            3,
            Lifecycle.READY,
            2,
            5,
            100,
            Duration.ofMillis(7),
            500,
            0,
            0,
            0,
            9,
            limits,
            hardLimits,
            21);
    HostedServiceStatus service =
        new HostedServiceStatus(
            "stock", "schema", ExecutionModel.DISPATCHER, false, List.of(instance));
    assertThat(HostedServiceStatus.loads(List.of(service)))
        .containsExactly(new InstanceLoad("stock", 3, 5, 2, 7_000_000, 9, limits, hardLimits, 21));
  }

  @Test
  void countsLinkEvents() {
    LinkMetrics links = new LinkMetrics(metrics);
    links.onRead(100, 2);
    links.onWritten(300, 4);
    links.onCallerConnected("127.0.0.1:1");
    links.onCallerDisconnected("127.0.0.1:1", "closed");
    links.onDropped(Drop.LATE_REPLY);
    assertThat(metrics.samples())
        .extracting(sample -> sample.name() + sample.labels() + " " + sample.value())
        .contains(
            "mesh_link_received_bytes{} 100.0",
            "mesh_link_received_frames{} 2.0",
            "mesh_link_sent_bytes{} 300.0",
            "mesh_link_sent_frames{} 4.0",
            "mesh_link_caller_connects{} 1.0",
            "mesh_link_caller_disconnects{} 1.0",
            "mesh_link_dropped{reason=LATE_REPLY} 1.0");
  }

  @Test
  void closedLinkIsEvictedDespiteLateDisconnect() {
    LinkMetrics links = new LinkMetrics(metrics);
    links.onConnected(PEER);
    links.onState(PEER, LinkState.CONNECTING, LinkState.UP, "connected");
    LinkSnapshot up = metrics.links().get(0);
    assertThat(up.state()).isEqualTo("UP");
    assertThat(up.states()).contains("SILENT", "DOWN");
    assertThat(up.connects()).isEqualTo(1);
    links.onState(PEER, LinkState.UP, LinkState.CLOSED, "the node has left");
    links.onDisconnected(PEER, "closed");
    metrics.sweep(id -> true);
    assertThat(metrics.links()).isEmpty();
  }
}
