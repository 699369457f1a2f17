package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.auth.RuleFindings;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.ingress.ExposedService;
import io.actormesh.runtime.ingress.server.Ingress;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.parts.IngressPort;
import io.actormesh.runtime.node.parts.OpenPorts;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.telemetry.HardLimitUsage;
import io.actormesh.runtime.telemetry.MetricWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The HTTP ingress. Its classes are loaded only if the node has an HTTP port. */
record IngressFeature(
    NodeSettings.Ingress settings, OpenPorts ports, Supplier<CompletionStage<IngressPort>> openPort)
    implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    NodeSettings.Ingress ingress = plan.settings().ingress();
    boolean hasRoutes = !plan.httpRoutes().isEmpty();
    if (ingress.port().isPresent()) {
      for (ExposedService<?> service : plan.exposed()) {
        ExposureFindings.check(service, plan.declared(), findings);
      }
      if (plan.http().handlers() != null) {
        plan.http().handlers().check(plan.exposed(), plan.policies(), findings);
      }
      boolean serves =
          !plan.exposed().isEmpty() || plan.hasApplicationRoutes() || !ingress.proxy().isEmpty();
      if (serves) {
        OpenIngressFindings.check(ingress, findings);
      }
      // A test or a worker shares the application's configuration, but not all of its routes.
      boolean partial = plan.application().hasPath("actormesh-testkit") || !serves;
      findings.addAll(
          Ingress.check(
              ingress.security(),
              plan.exposed(),
              plan.http().guardedHandlers(),
              new RuleFindings.Destinations(hasRoutes, ingress.proxy(), callable(plan), partial)));
    }
    ProxyFindings.check(ingress, hasRoutes, findings);
    if (hasRoutes) {
      HttpRoutesFindings.check(plan.settings(), plan.application(), findings);
    }
  }

  /** Returns the operations that the node's handlers can call, as far as the node knows them. */
  private static List<String> callable(NodePlan plan) {
    List<String> names = new ArrayList<>();
    if (plan.hasApplicationRoutes()) {
      for (String service : plan.policies().services()) {
        ServiceContract<?> contract = plan.contracts().get(service);
        if (contract == null) {
          names.add(service + "/*");
        } else {
          contract.operations().forEach(operation -> names.add(service + "/" + operation.name()));
        }
      }
    }
    return names;
  }

  @Override
  public void install(FeatureHooks hooks) {
    if (settings.port().isPresent()) {
      hooks.onStart(
          Phase.OPENING, "open the HTTP port", () -> OpenPorts.withBindTimeout(open(hooks)));
      hooks.detailedWarnings(
          "front-door", () -> ports.ingress().map(IngressPort::warnings).orElse(List.of()));
      hooks.warnings("routes", () -> Stream.ofNullable(ports.reloadFailure).toList());
      hooks.metrics(
          out ->
              out.gauge(
                  "mesh_ingress_routes_stale",
                  "Whether the latest reload of the routes has failed. The previous routes stay in use.",
                  ports.reloadFailure != null));
    }
  }

  private CompletionStage<Void> open(FeatureHooks hooks) {
    return openPort
        .get()
        .thenAccept(
            ingress -> {
              ports.setIngress(ingress);
              hooks.metrics(
                  out -> ingress.hardLimitUsage().forEach(usage -> writeMetrics(usage, out)));
              ingress.authorityExpiries().forEach(hooks::certificate);
            });
  }

  private static void writeMetrics(HardLimitUsage usage, MetricWriter node) {
    MetricWriter out = node.with("limit", usage.limit());
    out.gauge(
        "mesh_ingress_bound",
        "Value of each fixed limit: `ingress.max-in-flight`, `ingress.max-connections` and `ingress.stream.max-open`.",
        usage.value());
    out.gauge(
        "mesh_ingress_bound_used",
        "Current usage of each fixed limit of the ingress.",
        usage.used());
  }
}
