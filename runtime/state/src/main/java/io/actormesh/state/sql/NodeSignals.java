package io.actormesh.state.sql;

import java.time.Duration;

/**
 * The {@link Signals} of a node, by the statement that evaluates them.
 *
 * @param announcement evaluated every second by {@code JdbcAnnouncements}. Its expressions must be
 *     index lookups in the reminder table, so that they cannot delay a renewal
 * @param check evaluated every 2 seconds by {@code CombinedCheck}
 * @param inspection evaluated by every fifth check, for expressions that read many rows
 */
public record NodeSignals(Signals announcement, Signals check, Signals inspection) {

  public NodeSignals() {
    this(
        new Signals(Duration.ofMillis(1500)),
        new Signals(Duration.ofSeconds(3)),
        new Signals(Duration.ofSeconds(12)));
  }
}
