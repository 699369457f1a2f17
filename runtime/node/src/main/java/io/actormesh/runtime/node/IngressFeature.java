package io.actormesh.runtime.node;

import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.Ingress;
import io.actormesh.runtime.node.FeatureHooks.Phase;
import io.actormesh.runtime.telemetry.MetricSource;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The HTTP ingress. Its classes are loaded only if the node has an HTTP port. */
final class IngressFeature implements Feature {

  @Override
  public void validate(NodePlan plan, Findings findings) {
    NodeSettings.Ingress ingress = plan.settings().ingress();
    boolean hasRoutes = !plan.httpRoutes().isEmpty();
    if (ingress.port().isPresent()) {
      for (ExposedService<?> service : plan.exposed()) {
        ExposureFindings.check(service, plan.declared(), findings);
      }
      findings.addAll(
          Ingress.check(ingress.security(), plan.exposed(), hasRoutes, ingress.proxy()));
    }
    ProxyFindings.check(ingress, hasRoutes, findings);
    if (hasRoutes) {
      HttpRoutesFindings.check(plan.settings(), plan.application(), findings);
    }
  }

  @Override
  public void install(NodeParts node, FeatureHooks hooks) {
    if (node.settings().ingress().port().isPresent()) {
      hooks.onStart(
          Phase.OPENING, "open the HTTP port", () -> NodeStart.withBindTimeout(open(node, hooks)));
      hooks.warnings(
          "front-door", () -> node.ports().ingress().map(IngressPort::warnings).orElse(List.of()));
    }
  }

  private static CompletionStage<Void> open(NodeParts node, FeatureHooks hooks) {
    return IngressStart.open(node)
        .thenAccept(
            ingress -> {
              node.ports().setIngress(ingress);
              hooks.metric(MetricSource.INGRESS_LIMITS, ingress::hardLimitUsage);
            });
  }
}
