package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Page;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Registered;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Builds the response bodies of the routes under {@code /mesh/v1/consumers}. */
final class ConsumerJson {

  /** The age of counts from which a list warns of it. */
  private static final Duration MAX_COUNT_AGE = Duration.ofSeconds(10);

  private ConsumerJson() {}

  static Map<String, Object> list(Listing listing, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "consumers", listing.consumers().stream().map(each -> status(each.status(), now)).toList());
    json.put("missing", listing.missing());
    json.put("warnings", warnings(listing.consumers(), ConsumerStatus::name, now));
    return json;
  }

  /** Returns a warning for each consumer or workflow whose counts are lower bounds or outdated. */
  static List<String> warnings(
      List<Registered> all, Function<ConsumerStatus, String> name, Instant now) {
    List<String> warnings = new ArrayList<>();
    for (Registered each : all) {
      ConsumerStatus status = each.status();
      Duration age = Duration.between(status.countedAt(), now);
      List<String> faults = new ArrayList<>();
      if (status.lowerBounds()) {
        faults.add("lower bounds");
      }
      if (age.compareTo(MAX_COUNT_AGE) > 0) {
        faults.add(age.toSeconds() + " s old");
      }
      if (!faults.isEmpty()) {
        warnings.add(
            "The counts of "
                + name.apply(status)
                + " are "
                + String.join(" and ", faults)
                + ", because there are many rows to count.");
      }
    }
    return warnings;
  }

  /** Adds the fields that a workflow shares with its consumer. */
  static void addState(Map<String, Object> json, ConsumerStatus status) {
    json.put("runningOn", status.runningOn());
    json.put("missingOn", status.missingOn());
    json.put("paused", status.paused());
    json.put("hasLanes", status.lanes() != null);
    json.put("lowerBounds", status.lowerBounds());
    WorkState.of(status).addTo(json);
  }

  static Map<String, Object> details(Registered consumer, Page page, Instant now) {
    ConsumerStatus status = consumer.status();
    Map<String, Object> json = status(status, now);
    json.put("failures", page.keys().stream().map(key -> failure(status, key, now)).toList());
    json.put("next", page.next());
    json.put("warnings", warnings(List.of(consumer), ConsumerStatus::name, now));
    return json;
  }

  private static Map<String, Object> status(ConsumerStatus status, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", status.name());
    json.put("service", status.service());
    json.put("pendingEvents", status.pendingEvents());
    json.put("oldestPendingMs", status.oldestPendingAge(now).toMillis());
    json.put("failingKeys", status.parkedKeys());
    addState(json, status);
    return json;
  }

  private static Map<String, Object> failure(
      ConsumerStatus consumer, ParkedKey parked, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("key", parked.key());
    json.put("sequenceNumber", parked.sequenceNumber());
    json.put("attempts", parked.failures());
    json.put("error", parked.error());
    WorkState.of(consumer, parked, now).addTo(json);
    return json;
  }
}
