package io.actormesh.runtime.ingress.server;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;

/**
 * A queue that serves clients in round-robin order, and likewise the connections of each client.
 * Thread-safe.
 */
final class FairTaskQueue {

  private final Map<Object, Map<Object, Queue<Runnable>>> clients = new LinkedHashMap<>();

  synchronized void add(Object client, Object connection, Runnable task) {
    clients
        .computeIfAbsent(client, any -> new LinkedHashMap<>())
        .computeIfAbsent(connection, any -> new ArrayDeque<>(1))
        .add(task);
  }

  /** Removes and returns the next task. The queue must not be empty. */
  synchronized Runnable remove() {
    Map<Object, Queue<Runnable>> connections = clients.values().iterator().next();
    Queue<Runnable> tasks = connections.values().iterator().next();
    Runnable task = tasks.remove();
    rotate(connections, !tasks.isEmpty());
    rotate(clients, !connections.isEmpty());
    return task;
  }

  /** Removes the first entry, and appends it again if it has more tasks. */
  private static <V> void rotate(Map<Object, V> lanes, boolean hasMore) {
    Object first = lanes.keySet().iterator().next();
    V lane = lanes.remove(first);
    if (hasMore) {
      lanes.put(first, lane);
    }
  }
}
