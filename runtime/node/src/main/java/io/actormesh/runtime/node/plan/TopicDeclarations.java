package io.actormesh.runtime.node.plan;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.MessageHandler;
import io.actormesh.runtime.events.Subscription;
import io.actormesh.runtime.events.Topic;
import io.actormesh.runtime.events.topic.Relay;
import io.actormesh.runtime.events.topic.RelayProtocol;
import io.actormesh.runtime.events.topic.SharedMessages;
import io.actormesh.runtime.events.topic.TopicEnvironment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;

/** The topics and subscriptions that are declared on a node's builder. Not thread-safe. */
public final class TopicDeclarations {

  /** A subscription with its handler. */
  record Subscriber<T, C>(Subscription<T, C> subscription, MessageHandler<T, C> handler) {

    String service() {
      return subscription.subscriber().name();
    }

    ServiceContract<RelayProtocol.Command> relayContract() {
      return RelayProtocol.contract(subscription.name());
    }

    Behavior<RelayProtocol.Command> relay(SharedMessages messages, TopicEnvironment node) {
      return Relay.create(subscription, handler, messages, node);
    }
  }

  private final List<Topic<?>> topics = new ArrayList<>();
  private final List<Subscriber<?, ?>> subscribers = new ArrayList<>();

  /** Declares a topic that the node hosts. */
  public void host(Topic<?> topic) {
    topics.add(topic);
  }

  /** Declares a subscription of a service that the node hosts. */
  public <T, C> void subscribe(Subscription<T, C> subscription, MessageHandler<T, C> handler) {
    subscribers.add(new Subscriber<>(subscription, handler));
  }

  /** Returns the default policies of the relays, which allow calls only from their topics. */
  Config defaults() {
    Map<String, Object> values = new HashMap<>();
    for (Subscriber<?, ?> subscriber : subscribers) {
      Subscription<?, ?> subscription = subscriber.subscription();
      values.put(
          "actormesh.services." + subscription.name() + ".access.rules",
          List.of(Map.of("allow", List.of("service:" + subscription.topic().name()))));
    }
    return ConfigFactory.parseMap(values, "subscription defaults");
  }

  /**
   * Validates the declarations and returns the topics of one node.
   *
   * @param services the application's own services
   */
  NodeTopics plan(List<Hosting<?>> services, Findings findings) {
    Map<String, String> names = new HashMap<>();
    services.forEach(service -> names.put(service.contract().name(), "a service"));
    for (Topic<?> topic : topics) {
      requireUnique(topic.name(), "a topic", topic, names, findings);
    }
    for (Subscriber<?, ?> subscriber : subscribers) {
      Subscription<?, ?> subscription = subscriber.subscription();
      requireUnique(subscription.name(), "a subscription", subscription, names, findings);
      if (Hosting.find(services, subscriber.service()).isEmpty()) {
        findings.add(
            Finding.error(
                subscription.toString(),
                "",
                "the subscribing service "
                    + subscriber.service()
                    + " is not hosted by this application",
                "Declare the subscription on the builder that hosts " + subscriber.service()));
      }
    }
    return new NodeTopics(List.copyOf(topics), List.copyOf(subscribers));
  }

  private static void requireUnique(
      String name, String kind, Object declaration, Map<String, String> names, Findings findings) {
    String other = names.putIfAbsent(name, kind);
    if (other != null) {
      findings.add(
          Finding.error(
              declaration.toString(),
              "",
              "this application already declares " + other + " named " + name,
              "Declare it once, and give services, topics and subscriptions distinct names"));
    }
  }
}
