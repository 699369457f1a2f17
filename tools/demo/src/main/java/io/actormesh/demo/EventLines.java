package io.actormesh.demo;

import java.time.Duration;
import java.util.Optional;

/**
 * A line-by-line parser for server-sent events that also keeps the state needed to reconnect. It
 * implements the subset of the HTML standard that the ingress uses. Not thread-safe.
 */
final class EventLines {

  /**
   * A server-sent event.
   *
   * @param name the event type, or {@code message} if the event has none
   */
  record Event(String name, String data) {}

  private String name = "";
  private String id = "";
  private String data = "";
  private String lastEventId = "";
  private Duration retry = Duration.ofSeconds(3);

  /** Parses a line and returns the event that it completes, if any. */
  Optional<Event> add(String line) {
    if (line.isEmpty()) {
      return dispatch();
    }
    int colon = line.indexOf(':');
    String field = colon < 0 ? line : line.substring(0, colon);
    String value = colon < 0 ? "" : line.substring(colon + 1).replaceFirst("^ ", "");
    switch (field) {
      case "event" -> name = value;
      case "id" -> id = value;
      case "data" -> data = data.isEmpty() ? value : data + '\n' + value;
      case "retry" -> retry = Duration.ofMillis(Long.parseLong(value));
      default -> {
        // Comments and unknown fields are ignored.
      }
    }
    return Optional.empty();
  }

  /**
   * Discards an incomplete event and its ID after a disconnect, so that the server resends the
   * event.
   */
  void onDisconnected() {
    name = "";
    data = "";
    id = lastEventId;
  }

  /**
   * Returns the event ID to send as {@code Last-Event-ID} when reconnecting, or an empty string if
   * no event has had an ID yet.
   */
  String lastEventId() {
    return lastEventId;
  }

  /** Returns the delay before reconnecting. */
  Duration retry() {
    return retry;
  }

  private Optional<Event> dispatch() {
    lastEventId = id;
    Event event = new Event(name.isEmpty() ? "message" : name, data);
    name = "";
    data = "";
    return event.data().isEmpty() ? Optional.empty() : Optional.of(event);
  }
}
