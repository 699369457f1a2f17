package io.actormesh.runtime.external;

import io.actormesh.membership.consul.ConsulEntry;
import io.actormesh.membership.consul.ConsulInstance;
import io.actormesh.membership.consul.ConsulWatch;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.config.ExternalSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The instances of a service in Consul. */
record ConsulSource(ConsulWatch watch, ExternalSettings settings) implements InstanceSource {

  @Override
  public CompletionStage<List<ExternalInstance>> lookUp() {
    return watch
        .lookUp()
        .thenApply(
            found -> {
              int largest = found.stream().mapToInt(ConsulInstance::weight).max().orElse(0);
              return found.stream()
                  .map(each -> instance(each, Weights.scale(each.weight(), largest)))
                  .toList();
            });
  }

  @Override
  public boolean isWatching() {
    return watch.isWatching();
  }

  /** Converts an instance. A tag without {@code =} becomes a label with the value true. */
  private ExternalInstance instance(ConsulInstance found, int weight) {
    ConsulEntry entry = found.entry();
    Map<String, String> labels = new HashMap<>();
    for (String tag : entry.tags()) {
      int equals = tag.indexOf('=');
      labels.put(
          equals > 0 ? tag.substring(0, equals) : tag,
          equals > 0 ? tag.substring(equals + 1) : "true");
    }
    labels.putAll(entry.meta());
    return new ExternalInstance(
        new HostPort(entry.address(), entry.port() == 0 ? settings.port() : entry.port()),
        entry.address(),
        found.warning() ? ExternalInstance.State.DEGRADED : ExternalInstance.State.READY,
        labels.getOrDefault("zone", ""),
        labels.getOrDefault("version", ""),
        0,
        weight,
        labels);
  }
}
