package io.actormesh.manual;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.opentelemetry.api.OpenTelemetry;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The code of docs/operations/monitoring.md#logs-and-traces. */
final class AccessLogsAndTracingSnippets {

  sealed interface Shop {
    ServiceContract<Shop> CONTRACT = ServiceContract.of("shop", Shop.class);

    record Order() implements Shop {}

    static Behavior<Shop> create() {
      return Behaviors.empty();
    }
  }

  void start(OpenTelemetry openTelemetry) {
    MeshNode.builder().openTelemetry(openTelemetry).host(Shop.CONTRACT, Shop::create).start();
  }
}
