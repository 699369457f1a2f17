package io.actormesh.runtime.link;

import io.actormesh.runtime.call.Baggage;
import io.actormesh.runtime.call.InheritedValues;
import io.actormesh.runtime.call.UploadTimeout;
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
 * @param order the place of a message from an actor reference, or null if the call is not ordered
 * @param upload the rule by which the request stream postpones the deadline
 * @param bookkeeping whether the runtime makes the call for itself, so that no policy limits it
 */
public record CallValues(
    int client,
    Baggage baggage,
    @Nullable String entityKey,
    @Nullable String idempotencyKey,
    @Nullable DeliveryTag delivery,
    InheritedValues inherited,
    @Nullable MessageOrder order,
    UploadTimeout upload,
    boolean bookkeeping) {

  private static final int MAX_REQUEST_ID = 128;

  public static final CallValues NONE =
      new CallValues(
          0,
          Baggage.EMPTY,
          null,
          null,
          null,
          InheritedValues.NONE,
          null,
          UploadTimeout.FIXED,
          false);

  /** Returns the given values, without allocating if all are absent. */
  public static CallValues of(
      int client,
      Baggage baggage,
      @Nullable String entityKey,
      @Nullable String idempotencyKey,
      @Nullable DeliveryTag delivery,
      InheritedValues inherited,
      @Nullable MessageOrder order) {
    return client == 0
            && baggage.isEmpty()
            && entityKey == null
            && idempotencyKey == null
            && delivery == null
            && inherited.isEmpty()
            && order == null
        ? NONE
        : new CallValues(
            client,
            baggage,
            entityKey,
            idempotencyKey,
            delivery,
            inherited,
            order,
            UploadTimeout.FIXED,
            false);
  }

  public CallValues withUpload(UploadTimeout rule) {
    return rule.isFixed() && upload.isFixed()
        ? this
        : new CallValues(
            client,
            baggage,
            entityKey,
            idempotencyKey,
            delivery,
            inherited,
            order,
            rule,
            bookkeeping);
  }

  public CallValues withBookkeeping(boolean value) {
    return value == bookkeeping
        ? this
        : new CallValues(
            client, baggage, entityKey, idempotencyKey, delivery, inherited, order, upload, value);
  }

  private CallValues withRulesOf(CallValues other) {
    return withUpload(other.upload).withBookkeeping(other.bookkeeping);
  }

  public CallValues withEntityKey(@Nullable String key) {
    return of(client, baggage, key, idempotencyKey, delivery, inherited, order).withRulesOf(this);
  }

  /** Returns the caller's values together with those that the call path computes. */
  public CallValues forAttempt(
      int clientHash, Baggage merged, @Nullable String key, @Nullable DeliveryTag tag) {
    return of(clientHash, merged, entityKey, key, tag, inherited, order).withRulesOf(this);
  }

  public CallValues withInherited(InheritedValues values) {
    return of(client, baggage, entityKey, idempotencyKey, delivery, values, order)
        .withRulesOf(this);
  }

  public CallValues withOrder(MessageOrder place) {
    return of(client, baggage, entityKey, idempotencyKey, delivery, inherited, place)
        .withRulesOf(this);
  }

  public boolean ordered() {
    return order != null;
  }

  /** Returns whether the call may be delivered only after an earlier message. */
  public boolean followsAnother() {
    return order != null && order.previous() != 0;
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
