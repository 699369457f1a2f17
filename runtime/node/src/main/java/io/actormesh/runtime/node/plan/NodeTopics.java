package io.actormesh.runtime.node.plan;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.HostedTopic;
import io.actormesh.runtime.events.topic.RelayLabels;
import io.actormesh.runtime.events.topic.SharedMessages;
import io.actormesh.runtime.events.topic.SubscriptionRegistration;
import io.actormesh.runtime.events.topic.TopicEnvironment;
import io.actormesh.runtime.events.topic.TopicHosts;
import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.events.topic.TopicStorage;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.plan.TopicDeclarations.Subscriber;
import io.actormesh.runtime.state.ByteBoundedMap;
import io.actormesh.runtime.state.StateDatabase;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * The topics and subscriptions of one node. Each is hosted as a built-in service. The services are
 * planned before the node's components exist, and receive them through {@link #bind}. Thread-safe.
 */
public final class NodeTopics {

  /** The maximum time for which a starting node waits for the registration of its subscriptions. */
  private static final Duration REGISTRATION_WAIT = Duration.ofSeconds(10);

  private final List<Topic<?>> topics;
  private final List<Subscriber<?, ?>> subscribers;
  private final Map<String, HostedTopic> hosted = new ConcurrentSkipListMap<>();
  private final List<SubscriptionRegistration> registrations = new CopyOnWriteArrayList<>();
  private final SharedMessages messages;
  private volatile @Nullable TopicEnvironment environment;

  NodeTopics(List<Topic<?>> topics, List<Subscriber<?, ?>> subscribers) {
    this.topics = topics;
    this.subscribers = subscribers;
    this.messages =
        new SharedMessages(
            subscribers.stream().map(it -> it.subscription().topic()).toList(),
            ByteBoundedMap.DEFAULT_BYTES);
  }

  /**
   * Returns the application's services together with the built-in ones. Topics start first, so that
   * a service can publish as soon as it starts. Relays start after the services that they call.
   */
  List<Hosting<?>> addTo(List<Hosting<?>> services) {
    List<Hosting<?>> all = new ArrayList<>();
    topics.forEach(topic -> all.add(hosting(topic)));
    all.addAll(services);
    subscribers.forEach(subscriber -> all.add(hosting(subscriber)));
    return all;
  }

  private Hosting<?> hosting(Topic<?> topic) {
    return new Hosting<>(
        topic.contract(),
        Placement.everywhereWith(TopicHosts.labels(topic)),
        Optional.of(
            Placement.keyed(TopicProtocol.KEY_FIELD).storing(TopicProtocol.Published.class)),
        (clients, key) -> requireNonNull(hosted.get(topic.name())).entity(key));
  }

  private Hosting<?> hosting(Subscriber<?, ?> subscriber) {
    return new Hosting<>(
        subscriber.relayContract(),
        Placement.everywhereWith(RelayLabels.of(subscriber.subscription().settings())),
        Optional.empty(),
        (clients, key) -> subscriber.relay(messages, requireNonNull(environment)));
  }

  /**
   * Returns whether a service runs on this node. A relay runs wherever its subscribing service
   * does.
   *
   * @param included tests whether {@code MESH_SERVICES} includes a name
   */
  boolean isSelected(String service, Predicate<String> included) {
    return included.test(service)
        || subscribers.stream()
            .filter(subscriber -> subscriber.subscription().name().equals(service))
            .anyMatch(subscriber -> included.test(subscriber.service()));
  }

  /**
   * Supplies the node's components. Called once, before any service starts.
   *
   * @param hostings the services that the settings do not exclude from this node
   */
  public void bind(TopicEnvironment node, List<Hosting<?>> hostings) {
    environment = node;
    for (Topic<?> topic : topics) {
      if (Hosting.find(hostings, topic.name()).isPresent()) {
        TopicStorage storage = ServiceLoader.load(TopicStorage.class).findFirst().orElseThrow();
        hosted.put(topic.name(), new HostedTopic(topic, storage, node));
      }
    }
    for (Subscriber<?, ?> subscriber : subscribers) {
      if (Hosting.find(hostings, subscriber.subscription().name()).isPresent()) {
        registrations.add(new SubscriptionRegistration(subscriber.subscription(), node));
      }
    }
  }

  /**
   * Starts the background tasks and registers the subscriptions. The stage completes after the
   * first attempt to register each subscription, because a subscriber may start before its topic.
   */
  public CompletionStage<Done> start() {
    if (!hosted.isEmpty()) {
      // This fails on a database that could store the messages, but could not deliver them.
      var unused = requireNonNull(environment).database().get().map(StateDatabase::consumers);
    }
    hosted.values().forEach(HostedTopic::start);
    CompletableFuture<Done> registered =
        CompletableFuture.allOf(
                registrations.stream()
                    .map(registration -> registration.start().toCompletableFuture())
                    .toArray(CompletableFuture<?>[]::new))
            .thenApply(all -> Done.getInstance());
    return Timers.system().completeOnTimeout(registered, Done.getInstance(), REGISTRATION_WAIT);
  }

  /** Implements {@link HostedTopic#expireNow} for all hosted topics. */
  public void expireNow(Consumer<String> passivateAll) {
    hosted.forEach((name, topic) -> topic.expireNow(() -> passivateAll.accept(name)));
  }

  /** Returns whether this node has neither a topic nor a subscription. */
  public boolean isEmpty() {
    return hosted.isEmpty() && registrations.isEmpty();
  }

  /** Returns the current problems of the topics and subscriptions. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    hosted.values().forEach(topic -> warnings.addAll(topic.warnings()));
    registrations.forEach(registration -> registration.warning().ifPresent(warnings::add));
    return warnings;
  }
}
