package io.actormesh.runtime.events.topic;

import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.state.ByteBoundedMap;
import io.actormesh.runtime.state.SharedValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decodes a message once for all subscriptions on a node that declare the same message type. A
 * subscription that lags by more than the memory limit decodes its messages itself. Each delivery
 * must present the message's bytes, so this class cannot revive a deleted message. Thread-safe.
 */
public final class SharedMessages {

  private record Group(String topic, MessageType<?> type) {}

  private record Id(Group group, String key, long sequenceNumber) {}

  private static final class Message {
    final byte[] payload;
    final SharedValue value;
    final AtomicInteger readers = new AtomicInteger();

    Message(MessageType<?> type, byte[] payload) {
      this.payload = payload;
      this.value = type.share(payload);
    }
  }

  private final Map<Group, Integer> subscriptions = new HashMap<>();
  private final ByteBoundedMap<Id, Message> messages;

  /**
   * Creates an empty instance.
   *
   * @param topics the topic of each subscription on the node
   */
  public SharedMessages(List<? extends Topic<?>> topics, long maxBytes) {
    topics.forEach(it -> subscriptions.merge(new Group(it.name(), it.type()), 1, Integer::sum));
    this.messages = new ByteBoundedMap<>(maxBytes);
  }

  <T> T decode(Topic<T> topic, String key, long sequenceNumber, byte[] payload) {
    MessageType<T> type = topic.type();
    Group group = new Group(topic.name(), type);
    int readers = subscriptions.getOrDefault(group, 1);
    if (readers == 1) {
      return type.decode(payload);
    }
    Id id = new Id(group, key, sequenceNumber);
    Message message = messages.getOrAdd(id, payload.length, () -> new Message(type, payload));
    // The sequence numbers of a key restart after all of its messages have expired.
    boolean same = Arrays.equals(message.payload, payload);
    if (!same || message.readers.incrementAndGet() >= readers) {
      messages.remove(id);
    }
    return same ? type.cast(message.value.get()) : type.decode(payload);
  }
}
