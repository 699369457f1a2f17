package io.actormesh.runtime.events;

import io.actormesh.runtime.state.ConsumerRegistration.DerivedTable;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The settings with which the events of a service are delivered to an {@link EventProcessor}.
 *
 * @param name the name of the consumer. Only the name of a view's consumer contains {@code :}
 * @param service the keyed service whose events are delivered
 * @param fromBeginning whether the first registration includes the events that are already stored
 * @param concurrency the maximum number of keys in flight on one node
 * @param timeout the time limit of one {@link EventProcessor#process} call
 * @param maxBatch the maximum number of stored events in one {@link EventBatch}
 * @param derivedTable the table of a view; see {@code ConsumerRegistration}
 * @param slowSlots the number of slow deliveries per group that do not count against {@code
 *     concurrency}; 0 if the concurrency was set explicitly
 * @param supersedable whether a failed event can become obsolete, through a later event or with
 *     time. A commit then ends the backoff of its key, and the processor calls {@code
 *     DeliveryExecutor.admit} itself, so that it can drop obsolete work in a group that has no room
 * @hidden
 */
@ApiStatus.Internal
public record ConsumerSettings(
    String name,
    String service,
    boolean fromBeginning,
    int concurrency,
    Duration timeout,
    int maxBatch,
    Optional<DerivedTable> derivedTable,
    int slowSlots,
    boolean supersedable,
    LaneSettings lanes) {
  /** The syntax of names, which must be usable as a meshctl argument and as a URL path segment. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,99}");

  private static final int DEFAULT_CONCURRENCY = 64;
  private static final int MAX_CONCURRENCY = 1024;
  private static final int DEFAULT_SLOW_SLOTS = MAX_CONCURRENCY - DEFAULT_CONCURRENCY;
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  public ConsumerSettings {
    if (concurrency < 1 || concurrency > MAX_CONCURRENCY) {
      throw new IllegalArgumentException(
          "concurrency: " + concurrency + " (expected: 1 to " + MAX_CONCURRENCY + ")");
    }
    if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("timeout: " + timeout + " (expected: 1 ms to 1 hour)");
    }
    if (maxBatch < 1) {
      throw new IllegalArgumentException("maxBatch: " + maxBatch + " (expected: >= 1)");
    }
  }

  /** Returns the default concurrency. As a public constant, it would crash Javadoc 17. */
  public static int defaultConcurrency() {
    return DEFAULT_CONCURRENCY;
  }

  /** Returns the default settings of a consumer that the application declares. */
  static ConsumerSettings of(String name, String service, boolean fromBeginning) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name: '"
              + name
              + "' (expected: 1 to 100 characters from a-z, 0-9, '-', '_' and '.',"
              + " starting with a letter or digit)");
    }
    return builtIn(name, service, fromBeginning);
  }

  /** Returns the default settings of a built-in consumer, whose name is not validated. */
  public static ConsumerSettings builtIn(String name, String service, boolean fromBeginning) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        DEFAULT_CONCURRENCY,
        DEFAULT_TIMEOUT,
        1,
        Optional.empty(),
        DEFAULT_SLOW_SLOTS,
        false,
        LaneSettings.NONE);
  }

  public ConsumerSettings withConcurrency(int keys) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        keys,
        timeout,
        maxBatch,
        derivedTable,
        0,
        supersedable,
        lanes);
  }

  public ConsumerSettings withTimeout(Duration limit) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        concurrency,
        limit,
        maxBatch,
        derivedTable,
        slowSlots,
        supersedable,
        lanes);
  }

  public ConsumerSettings withMaxBatch(int events) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        concurrency,
        timeout,
        events,
        derivedTable,
        slowSlots,
        supersedable,
        lanes);
  }

  public ConsumerSettings withSupersedableEvents() {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        concurrency,
        timeout,
        maxBatch,
        derivedTable,
        slowSlots,
        true,
        lanes);
  }

  public ConsumerSettings withDerivedTable(DerivedTable table) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        concurrency,
        timeout,
        maxBatch,
        Optional.of(table),
        slowSlots,
        supersedable,
        lanes);
  }

  public ConsumerSettings withLanes(LaneSettings value) {
    return new ConsumerSettings(
        name,
        service,
        fromBeginning,
        concurrency,
        timeout,
        maxBatch,
        derivedTable,
        slowSlots,
        supersedable,
        value);
  }
}
