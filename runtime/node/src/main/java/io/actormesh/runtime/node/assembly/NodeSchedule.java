package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.entity.Entities;
import io.actormesh.runtime.node.client.NodeClients;
import io.actormesh.runtime.node.hosting.DurableParts;
import io.actormesh.runtime.node.plan.NodeTopics;
import io.actormesh.runtime.state.ScheduledTask;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The work of a node that depends on the application clock. The test kit uses it to advance that
 * clock. Thread-safe.
 */
public final class NodeSchedule {

  private final DurableParts durable;
  private final NodeTopics topics;
  private final NodeClients clients;

  NodeSchedule(DurableParts durable, NodeTopics topics, NodeClients clients) {
    this.durable = durable;
    this.topics = topics;
    this.clients = clients;
  }

  /** Returns the next deliveries of reminders and events, and starts the due ones. Blocks. */
  public List<ScheduledTask> pollTasks() {
    List<ScheduledTask> tasks = new ArrayList<>(durable.consumers.pollTasks());
    tasks.addAll(durable.persistence.reminders().pollTasks());
    return tasks;
  }

  /**
   * Returns the number of completed delivery attempts. An attempt is counted before its outcome
   * appears in {@link #pollTasks}.
   */
  public long attempts() {
    return durable.persistence.reminders().attempts()
        + durable.consumers.stats().stream()
            .mapToLong(stats -> stats.delivered() + stats.failures())
            .sum();
  }

  /**
   * Deletes the expired messages of the topics whose retention this node enforces. Blocks.
   *
   * @param passivateAll stops all entities of a topic
   */
  public void expireTopics(Consumer<Entities> passivateAll) {
    // The topic is the caller, so that its access rules do not apply.
    topics.expireNow(
        topic -> passivateAll.accept(clients.forService(topic).asService().entities(topic)));
  }
}
