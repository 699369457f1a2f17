package io.actormesh.runtime.events.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.codec.CodecException;
import io.actormesh.runtime.events.Topic;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SharedMessagesTest {

  public record Item(String name) {}

  public record Basket(List<Item> items) {}

  private final Topic<Item> items = Topic.of("items", Item.class);

  private static <T> T deliver(SharedMessages messages, Topic<T> topic, long number, T message) {
    return messages.decode(topic, "key", number, topic.type().encode(message));
  }

  @Test
  void concurrentSubscriptionsWithTheirOwnDeclarationsReceiveOneDecodedValue() {
    List<Topic<Item>> topics =
        IntStream.range(0, 10).mapToObj(i -> Topic.of("items", Item.class)).toList();
    SharedMessages messages = new SharedMessages(topics, 1 << 20);

    List<Item> received =
        topics.parallelStream().map(it -> deliver(messages, it, 1, new Item("a"))).toList();

    assertThat(received).allSatisfy(item -> assertThat(item).isSameAs(received.get(0)));
    assertThat(deliver(messages, items, 1, new Item("a"))).isNotSameAs(received.get(0));
  }

  @Test
  void subscriberCannotChangeTheMessageOfAnother() {
    Topic<Basket> topic = Topic.of("baskets", Basket.class);
    SharedMessages messages = new SharedMessages(Collections.nCopies(2, topic), 1 << 20);
    Basket sent = new Basket(List.of(new Item("a")));

    Item first = deliver(messages, topic, 1, sent).items().remove(0);
    Basket second = deliver(messages, topic, 1, sent);

    assertThat(second).isEqualTo(sent);
    assertThat(second.items().get(0)).isSameAs(first);
  }

  @Test
  void reusedSequenceNumberDoesNotReturnTheExpiredMessage() {
    SharedMessages messages = new SharedMessages(Collections.nCopies(3, items), 1 << 20);
    var unused = deliver(messages, items, 1, new Item("expired"));

    assertThat(deliver(messages, items, 1, new Item("new")).name()).isEqualTo("new");
  }

  @Test
  void messagesForAPausedSubscriptionAreLimitedInBytes() {
    SharedMessages messages = new SharedMessages(Collections.nCopies(2, items), 25_000);
    Item large = new Item("x".repeat(10_000));
    List<Item> first =
        IntStream.range(0, 3).mapToObj(i -> deliver(messages, items, i, large)).toList();

    assertThat(deliver(messages, items, 2, large)).isSameAs(first.get(2));
    assertThat(deliver(messages, items, 0, large)).isEqualTo(large).isNotSameAs(first.get(0));
  }

  @Test
  void unreadableMessageFailsForEachSubscription() {
    SharedMessages messages = new SharedMessages(Collections.nCopies(2, items), 1 << 20);
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> messages.decode(items, "key", 1, new byte[0]))
          .isInstanceOf(CodecException.class);
    }
  }
}
