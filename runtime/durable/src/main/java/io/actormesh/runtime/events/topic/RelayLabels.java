package io.actormesh.runtime.events.topic;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.ServiceInstance;
import io.actormesh.runtime.events.ConsumerSettings;
import io.actormesh.runtime.events.LaneSettings;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.lane.LaneNames;
import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The labels through which a relay publishes the options of its subscription. */
public final class RelayLabels {
  private static final String TIMEOUT = "delivery-timeout-ms";
  private static final String CONCURRENCY = "delivery-concurrency";

  private static final String LANE_SEPARATOR = "lane-separator";

  /** The concurrency, followed by the permits, the period and the burst of the rate, if any. */
  private static final String LANE_LIMITS = "lane-limits";

  /** The lanes of ordering keys. Messages without one have generated keys, and share a lane. */
  private record MessageLanes(LaneSettings.KeyPrefix ordered) implements LaneSettings.Selector {
    private static final Pattern GENERATED = Pattern.compile("#[0-9a-f-]{36}");

    @Override
    public @Nullable String laneOf(String key, Object event) {
      return GENERATED.matcher(key).matches() ? LaneNames.DEFAULT : ordered.laneOf(key, event);
    }

    @Override
    public Optional<String> problem(String lane) {
      return lane.equals(LaneNames.DEFAULT) ? Optional.empty() : ordered.problem(lane);
    }
  }

  private RelayLabels() {}

  public static Map<String, String> of(ConsumerSettings settings) {
    Map<String, String> labels = new HashMap<>();
    if (!settings.timeout().equals(RelayProtocol.TIMEOUT)) {
      labels.put(TIMEOUT, Long.toString(settings.timeout().toMillis()));
    }
    if (settings.slowSlots() <= 0) {
      labels.put(CONCURRENCY, Integer.toString(settings.concurrency()));
    }
    if (settings.lanes().selector() instanceof LaneSettings.KeyPrefix prefix) {
      LaneLimits limits = settings.lanes().limits().orElseThrow();
      labels.put(LANE_SEPARATOR, prefix.separator());
      labels.put(
          LANE_LIMITS,
          limits.concurrency()
              + limits
                  .rate()
                  .map(rate -> " " + rate.permits() + " " + rate.period() + " " + rate.burst())
                  .orElse(""));
    }
    return labels;
  }

  /**
   * Returns the settings of a subscription. If its relays differ, the larger timeout and
   * concurrency apply, and the lanes of one relay that has any.
   */
  static ConsumerSettings settings(String name, String topic, List<ServiceInstance> relays) {
    // The subscription is already registered, so the starting point has no effect.
    ConsumerSettings settings =
        ConsumerSettings.builtIn(name, topic, false)
            .withTimeout(max(relays, TIMEOUT).map(Duration::ofMillis).orElse(RelayProtocol.TIMEOUT))
            .withLanes(lanes(relays));
    return max(relays, CONCURRENCY).map(settings::withConcurrency).orElse(settings);
  }

  private static LaneSettings lanes(List<ServiceInstance> relays) {
    return relays.stream()
        .map(relay -> relay.instance().labels())
        .filter(labels -> labels.containsKey(LANE_LIMITS))
        // All hosts must choose the same relay, whatever the order of their registries.
        .map(
            labels ->
                List.of(
                    requireNonNull(labels.get(LANE_SEPARATOR)),
                    requireNonNull(labels.get(LANE_LIMITS))))
        .min(Comparator.comparing(List::toString))
        .map(
            values ->
                new LaneSettings(
                    new MessageLanes(new LaneSettings.KeyPrefix(values.get(0), Object.class)),
                    Optional.of(parseLimits(values.get(1)))))
        .orElse(LaneSettings.NONE);
  }

  private static LaneLimits parseLimits(String label) {
    String[] parts = label.split(" ", -1);
    LaneLimits limits = LaneLimits.concurrency(Integer.parseInt(parts[0]));
    return parts.length == 1
        ? limits
        : limits.withRate(
            new Rate(Long.parseLong(parts[1]), Duration.parse(parts[2]), Long.parseLong(parts[3])));
  }

  private static Optional<Integer> max(List<ServiceInstance> relays, String label) {
    return relays.stream()
        .map(relay -> relay.instance().labels().get(label))
        .filter(Objects::nonNull)
        .map(Integer::valueOf)
        .max(Integer::compare);
  }
}
