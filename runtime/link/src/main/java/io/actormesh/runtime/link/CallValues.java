package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.replay.DeliveryTag;
import org.jspecify.annotations.Nullable;

/**
 * The optional values that travel with a call. Links pass them on as one object, so a new value
 * changes none of the classes that represent a call.
 *
 * @param client a hash that identifies an ingress client without authentication, or 0
 * @param entityKey the entity key that the caller passed outside the message
 * @param delivery the place of the call in the delivery of an event
 * @param inherited the values that the handler can read and that nested calls inherit
 * @param ordered whether the caller holds back its next message until the actor receives this one
 */
public record CallValues(
    int client,
    Baggage baggage,
    @Nullable String entityKey,
    @Nullable String idempotencyKey,
    @Nullable DeliveryTag delivery,
    InheritedValues inherited,
    boolean ordered) {

  private static final int MAX_REQUEST_ID = 128;

  public static final CallValues NONE =
      new CallValues(0, Baggage.EMPTY, null, null, null, InheritedValues.NONE, false);

  /** Returns the given values, without allocating if all are absent. */
  public static CallValues of(
      int client,
      Baggage baggage,
      @Nullable String entityKey,
      @Nullable String idempotencyKey,
      @Nullable DeliveryTag delivery,
      InheritedValues inherited,
      boolean ordered) {
    return client == 0
            && baggage.isEmpty()
            && entityKey == null
            && idempotencyKey == null
            && delivery == null
            && inherited.isEmpty()
            && !ordered
        ? NONE
        : new CallValues(client, baggage, entityKey, idempotencyKey, delivery, inherited, ordered);
  }

  public CallValues withEntityKey(@Nullable String key) {
    return of(client, baggage, key, idempotencyKey, delivery, inherited, ordered);
  }

  /** Returns the caller's values together with those that the call path computes. */
  public CallValues forAttempt(
      int clientHash, Baggage merged, @Nullable String key, @Nullable DeliveryTag tag) {
    return of(clientHash, merged, entityKey, key, tag, inherited, ordered);
  }

  public CallValues withInherited(InheritedValues values) {
    return of(client, baggage, entityKey, idempotencyKey, delivery, values, ordered);
  }

  public CallValues asOrdered() {
    return of(client, baggage, entityKey, idempotencyKey, delivery, inherited, true);
  }

  /** Returns a received request ID, or null if it could forge or flood a log line. */
  public static @Nullable String loggable(@Nullable String id) {
    if (id == null || id.length() > MAX_REQUEST_ID) {
      return null;
    }
    for (int i = 0; i < id.length(); i++) {
      if (id.charAt(i) <= ' ' || id.charAt(i) > '~') {
        return null;
      }
    }
    return id;
  }
}
