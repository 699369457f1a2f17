package io.actormesh.runtime.ingress.route;

import io.actormesh.runtime.contract.CompositeShape.Component;
import io.actormesh.runtime.contract.Operation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The streaming options of a route.
 *
 * @param lastEventId the name of the message component that receives the {@code Last-Event-ID}
 *     header
 * @param idText extracts the event ID from a stream element
 * @param eventText extracts the event name from a stream element
 * @param servesWebSockets whether the route accepts a WebSocket, whose messages contain whole
 *     replies
 */
public record RouteStream(
    Optional<String> lastEventId,
    Optional<ElementText> idText,
    Optional<ElementText> eventText,
    boolean servesWebSockets) {

  /** The default name of the message component that receives the {@code Last-Event-ID} header. */
  private static final String LAST_EVENT_ID = "lastEventId";

  public static RouteStream of(Route<?> route, Optional<SseComponents> events) {
    Operation<?> operation = route.operation();
    Optional<String> conventional =
        operation.message().components().stream()
            .map(Component::name)
            .filter(LAST_EVENT_ID::equals)
            .findFirst();
    return new RouteStream(
        events
            .flatMap(SseComponents::lastEventId)
            .or(() -> conventional)
            .filter(component -> !route.request().bindsToHeader(component)),
        events.flatMap(SseComponents::id).flatMap(name -> text(operation, name)),
        events.flatMap(SseComponents::event).flatMap(name -> text(operation, name)),
        !RouteRestrictions.hidesReplyData(operation, route.response()));
  }

  public @Nullable String id(Object element) {
    return idText.isPresent() ? idText.get().of(element) : null;
  }

  public @Nullable String event(Object element) {
    return eventText.isPresent() ? eventText.get().of(element) : null;
  }

  private static Optional<ElementText> text(Operation<?> operation, String component) {
    return operation.replyElement().flatMap(shape -> ElementText.of(shape, component));
  }
}
