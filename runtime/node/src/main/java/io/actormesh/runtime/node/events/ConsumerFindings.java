package io.actormesh.runtime.node.events;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.node.Hosting;
import io.actormesh.runtime.node.keyed.StoredState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The checks of consumer declarations that need neither an actor system nor a database. */
public final class ConsumerFindings {

  private ConsumerFindings() {}

  /**
   * Adds a finding for each invalid declaration.
   *
   * @param declared the services that the application declares
   * @param hosted the services that the settings do not exclude from this node
   * @return the consumers that run on this node
   */
  public static List<DeclaredConsumer> check(
      List<DeclaredConsumer> consumers,
      List<Hosting<?>> declared,
      List<Hosting<?>> hosted,
      StoredState state,
      Findings findings) {
    Set<String> names = new HashSet<>();
    List<DeclaredConsumer> running = new ArrayList<>();
    for (DeclaredConsumer consumer : consumers) {
      String service = consumer.settings().service();
      if (!names.add(consumer.settings().name())) {
        findings.add(
            error(consumer, "the name is declared twice", "Give each consumer its own name"));
      }
      checkSource(consumer, find(declared, service)).ifPresent(findings::add);
      Optional<Hosting<?>> source = find(hosted, service);
      if (source.isPresent()) {
        running.add(consumer);
      }
      if (source.filter(ConsumerFindings::stores).isPresent() && state.store().isEmpty()) {
        findings.add(
            error(
                consumer,
                "consumers require the journal of actormesh-state, but "
                    + service
                    + " does not use it",
                "Add the actormesh-state module, remove pekko.persistence.journal.plugin, and set"
                    + " actormesh.state.url"));
      }
    }
    return List.copyOf(running);
  }

  private static Optional<Finding> checkSource(
      DeclaredConsumer consumer, Optional<Hosting<?>> source) {
    String service = consumer.settings().service();
    if (source.isEmpty()) {
      return Optional.of(
          error(
              consumer,
              "its source " + service + " is not hosted by this application",
              "Declare the consumer in the application that hosts "
                  + service
                  + ", and let it call this one or publish to a topic. See"
                  + " docs/how-to/event-consumers.md"));
    }
    if (!stores(source.get())) {
      return Optional.of(
          error(
              consumer,
              "its source " + service + " is not a keyed, event-sourced service",
              "Host it with Placement.keyed(...).storing(...) and an EventSourcedBehavior"));
    }
    return Optional.empty();
  }

  static boolean stores(Hosting<?> hosting) {
    return hosting.keyed().filter(keyed -> !keyed.stored().isEmpty()).isPresent();
  }

  static Optional<Hosting<?>> find(List<Hosting<?>> hostings, String service) {
    return hostings.stream().filter(each -> each.contract().name().equals(service)).findFirst();
  }

  private static Finding error(DeclaredConsumer consumer, String problem, String fix) {
    return Finding.error("consumer " + consumer.settings().name(), "", problem, fix);
  }
}
