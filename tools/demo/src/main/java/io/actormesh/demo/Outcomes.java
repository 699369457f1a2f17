package io.actormesh.demo;

import java.util.ArrayList;
import java.util.List;

/** The outcomes of all customer requests, in the order in which they were recorded. Thread-safe. */
final class Outcomes {

  private final List<Outcome> all = new ArrayList<>();

  synchronized void add(Outcome outcome) {
    all.add(outcome);
  }

  /** Returns the number of outcomes recorded so far, which can be passed to {@link #from} later. */
  synchronized int position() {
    return all.size();
  }

  /** Returns the outcomes recorded since the given {@linkplain #position position}. */
  synchronized Window from(int position) {
    return Window.of(all.subList(position, all.size()));
  }

  Window all() {
    return from(0);
  }
}
