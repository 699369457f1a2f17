package io.actormesh.runtime.external;

import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.membership.kubernetes.EndpointSlices;
import io.actormesh.membership.kubernetes.SliceEndpoint;
import io.actormesh.runtime.config.ExternalSettings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The endpoints of a Kubernetes Service. */
record KubernetesSource(EndpointSlices slices, ExternalSettings settings)
    implements InstanceSource {

  @Override
  public CompletionStage<List<ExternalInstance>> lookUp() {
    return slices
        .lookUp(InstanceSources.LOOKUP_TIMEOUT)
        .thenApply(found -> found.stream().map(this::instance).toList());
  }

  @Override
  public boolean isWatching() {
    return slices.isWatching();
  }

  @Override
  public List<String> warnings() {
    return slices.warnings();
  }

  private ExternalInstance instance(SliceEndpoint endpoint) {
    ExternalInstance.State state;
    if (endpoint.terminating()) {
      state =
          endpoint.serving()
              ? ExternalInstance.State.TERMINATING
              : ExternalInstance.State.NOT_READY;
    } else {
      state = endpoint.ready() ? ExternalInstance.State.READY : ExternalInstance.State.NOT_READY;
    }
    Map<String, String> labels = endpoint.labels();
    return new ExternalInstance(
        new HostPort(endpoint.address(), endpoint.port() == 0 ? settings.port() : endpoint.port()),
        endpoint.address(),
        state,
        endpoint.zone(),
        labels.getOrDefault("app.kubernetes.io/version", labels.getOrDefault("version", "")),
        0,
        1,
        labels);
  }
}
