package io.actormesh.state.entity;

import io.actormesh.state.row.PreparedEvent;
import java.util.ArrayList;
import java.util.List;

/** The decided commands that share one commit. This class is not thread-safe. */
final class CommandGroup {

  static final int MAX_COMMANDS = 128;
  static final int MAX_EVENTS = 1_000;
  static final int MAX_BYTES = 1 << 20;

  private final List<Object> events = new ArrayList<>();
  private final List<Runnable> responses = new ArrayList<>();
  private long bytes;

  List<Object> events() {
    return events;
  }

  /** Adds a command, whose response must wait for the commit even if it has no events. */
  void add(List<?> decided, Runnable response) {
    for (Object event : decided) {
      events.add(event);
      bytes += event instanceof PreparedEvent prepared ? prepared.value().bytes().length : 0;
    }
    responses.add(response);
  }

  /**
   * Returns whether the group has reached a limit. The events of its last command may exceed it.
   */
  boolean isFull() {
    return responses.size() >= MAX_COMMANDS || events.size() >= MAX_EVENTS || bytes >= MAX_BYTES;
  }

  /** Returns whether the group has events, and changes no other table. */
  boolean storesOnlyEvents() {
    return !events.isEmpty()
        && events.stream()
            .allMatch(event -> event instanceof PreparedEvent own && !own.hasExtraRows());
  }

  void respond() {
    responses.forEach(Runnable::run);
  }
}
