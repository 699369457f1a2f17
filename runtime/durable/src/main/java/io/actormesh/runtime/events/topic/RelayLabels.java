package io.actormesh.runtime.events.topic;

import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.events.ConsumerSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The labels through which a relay publishes the options of its subscription. */
public final class RelayLabels {
  private static final String TIMEOUT = "delivery-timeout-ms";
  private static final String CONCURRENCY = "delivery-concurrency";

  private RelayLabels() {}

  public static Map<String, String> of(ConsumerSettings settings) {
    Map<String, String> labels = new HashMap<>();
    if (!settings.timeout().equals(RelayProtocol.TIMEOUT)) {
      labels.put(TIMEOUT, Long.toString(settings.timeout().toMillis()));
    }
    if (settings.slowSlots() <= 0) {
      labels.put(CONCURRENCY, Integer.toString(settings.concurrency()));
    }
    return labels;
  }

  /** Returns the settings of a subscription. If its relays differ, the larger values apply. */
  static ConsumerSettings settings(String name, String topic, List<ServiceInstance> relays) {
    // The subscription is already registered, so the starting point has no effect.
    ConsumerSettings settings =
        ConsumerSettings.builtIn(name, topic, false)
            .withTimeout(
                max(relays, TIMEOUT).map(Duration::ofMillis).orElse(RelayProtocol.TIMEOUT));
    return max(relays, CONCURRENCY).map(settings::withConcurrency).orElse(settings);
  }

  private static Optional<Integer> max(List<ServiceInstance> relays, String label) {
    return relays.stream()
        .map(relay -> relay.instance().labels().get(label))
        .filter(Objects::nonNull)
        .map(Integer::valueOf)
        .max(Integer::compare);
  }
}
