package io.actormesh.runtime.admin;

import io.actormesh.runtime.events.ConsumerStatus;
import io.actormesh.runtime.events.ParkedKey;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Listing;
import io.actormesh.runtime.events.admin.ConsumerAdmin.Page;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the response bodies of the routes under {@code /mesh/v1/consumers}. */
final class ConsumerJson {

  private ConsumerJson() {}

  static Map<String, Object> list(Listing listing, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put(
        "consumers", listing.consumers().stream().map(each -> status(each.status(), now)).toList());
    json.put("missing", listing.missing());
    return json;
  }

  static Map<String, Object> details(ConsumerStatus status, Page page, Instant now) {
    Map<String, Object> json = status(status, now);
    json.put("failures", page.keys().stream().map(ConsumerJson::failure).toList());
    json.put("next", page.next());
    return json;
  }

  private static Map<String, Object> status(ConsumerStatus status, Instant now) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("name", status.name());
    json.put("service", status.service());
    json.put("pendingEvents", status.pendingEvents());
    json.put("oldestPendingMs", status.oldestPendingAge(now).toMillis());
    json.put("failingKeys", status.parkedKeys());
    json.put("runningOn", status.runningOn());
    json.put("missingOn", status.missingOn());
    json.put("paused", status.paused());
    return json;
  }

  private static Map<String, Object> failure(ParkedKey parked) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("key", parked.key());
    json.put("sequenceNumber", parked.sequenceNumber());
    json.put("attempts", parked.failures());
    json.put("nextAttempt", parked.nextAttempt().toString());
    json.put("error", parked.error());
    return json;
  }
}
