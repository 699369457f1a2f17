package io.actormesh.runtime.ingress;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.runtime.ingress.route.SseComponents;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Maps stream elements to server-sent events by specifying the event ID, the event name and the
 * component that receives {@code Last-Event-ID}. See {@link RouteBuilder#sse}. Not thread-safe.
 */
public final class SseEvents {

  private @Nullable String id;
  private @Nullable String event;
  private @Nullable String lastEventId;

  SseEvents() {}

  /**
   * Sets the component of the stream elements that provides the event's {@code id}. A client that
   * reconnects sends the last ID it received in order to resume the stream. An ID that contains a
   * line break is omitted.
   */
  @CanIgnoreReturnValue
  public SseEvents id(String component) {
    id = component;
    return this;
  }

  /**
   * Sets the component of the stream elements that provides the event's name. Browsers deliver
   * named events only to the listeners for that name, and unnamed events to {@code onmessage}. Do
   * not use the name {@code error}, which reports failures. A name that contains a line break is
   * omitted.
   */
  @CanIgnoreReturnValue
  public SseEvents event(String component) {
    event = component;
    return this;
  }

  /**
   * Sets the message component that receives the {@code Last-Event-ID} header. The default is the
   * component named {@code lastEventId}, if there is one. Declare the component as an {@code
   * Optional}, because a client's first request does not have the header. The header overrides a
   * path or query parameter for the same component.
   */
  @CanIgnoreReturnValue
  public SseEvents lastEventId(String component) {
    lastEventId = component;
    return this;
  }

  SseComponents components() {
    return new SseComponents(
        Optional.ofNullable(id), Optional.ofNullable(event), Optional.ofNullable(lastEventId));
  }
}
