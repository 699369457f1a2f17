package io.actormesh.throttle.quota;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Decision.Refused;
import io.actormesh.throttle.Rate;
import io.actormesh.throttle.Work;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Backpressured streams that share one quota across simulated nodes, in virtual time. Messages take
 * 1 to 5 ms, timers fire up to 20 ms late, and an idle node receives no ticks.
 */
final class SimulatedStreams {

  private static final long MILLI = 1_000_000;

  private record Event(long nanos, long sequence, Runnable action) {}

  final List<String> warnings = new ArrayList<>();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparing(Event::sequence));
  private final Random random = new Random(7);
  private final List<Node> nodes;
  private long sequence;
  private long now;
  private long permits;

  SimulatedStreams(int size) {
    nodes = IntStream.range(0, size).mapToObj(Node::new).toList();
    updateMembership(all -> true);
  }

  /** A node with the timers of the actor that exchanges its messages. */
  private final class Node {
    final int number;
    final QuotaNode quotas;
    boolean isolated;
    boolean crashed;
    boolean ticking;

    Node(int number) {
      this.number = number;
      this.quotas = new QuotaNode("n" + number, 0);
      quotas.onEarlyTickNeeded(() -> after(10 * MILLI, this::tick));
    }

    void tick() {
      if (!crashed) {
        for (QuotaMessage message : quotas.tick(now)) {
          Node to = nodes.get(Integer.parseInt(message.to().substring(1)));
          after((1 + random.nextInt(5)) * MILLI, () -> to.receive(this, message));
        }
        scheduleTick();
      }
    }

    void receive(Node from, QuotaMessage message) {
      if (reaches(from)) {
        quotas.receive("n" + from.number, message, now);
        scheduleTick();
      }
    }

    boolean reaches(Node other) {
      return isolated == other.isolated && !crashed && !other.crashed;
    }

    void scheduleTick() {
      if (!ticking && !quotas.isIdle()) {
        ticking = true;
        after(
            late(100 * MILLI),
            () -> {
              ticking = false;
              tick();
            });
      }
    }
  }

  /** A stream that retries a refused element after the limiter's hint. */
  final class Pipeline implements Work {
    private final Node node;
    private final StreamQuota quota;
    private final long cost;
    private final long pauseNanos;
    private boolean stopped;
    long elements;

    private Pipeline(Node node, StreamQuota quota, long cost, long pauseNanos) {
      this.node = node;
      this.quota = quota;
      this.cost = cost;
      this.pauseNanos = pauseNanos;
    }

    @Override
    public long cost() {
      return cost;
    }

    void stop() {
      stopped = true;
    }

    private void pull() {
      if (stopped || node.crashed) {
        return;
      }
      if (quota.tryAcquire(this, now) instanceof Refused refused) {
        after(late(refused.retryAfter().toNanos()), this::pull);
      } else {
        elements++;
        permits += cost;
        after(pauseNanos, this::pull);
      }
    }
  }

  StreamQuota declare(int node, Rate rate) {
    return nodes.get(node).quotas.streamQuota("partner", rate, warnings::add, now);
  }

  /** Starts a stream that always has an element. */
  Pipeline start(int node, Rate rate) {
    return start(node, rate, 1, 0);
  }

  /** Starts a stream whose source pauses after each element. */
  Pipeline start(int node, Rate rate, long cost, long pauseMillis) {
    Pipeline stream = new Pipeline(nodes.get(node), declare(node, rate), cost, pauseMillis * MILLI);
    after(0, stream::pull);
    return stream;
  }

  /** Advances the time, and returns the number of permits that all streams used meanwhile. */
  long run(int seconds) {
    long end = now + 1000 * MILLI * seconds;
    long before = permits;
    while (!events.isEmpty() && requireNonNull(events.peek()).nanos() < end) {
      Event event = events.remove();
      now = event.nanos();
      event.action().run();
    }
    now = end;
    return permits - before;
  }

  /** Crashes a node without updating any membership view. */
  void crash(int node) {
    nodes.get(node).crashed = true;
  }

  /** Partitions the matching nodes from the others without updating any membership view. */
  void partition(IntPredicate isolated) {
    nodes.forEach(node -> node.isolated = isolated.test(node.number));
  }

  /** Makes the matching nodes the members, and informs each of its peers' reachability. */
  void updateMembership(IntPredicate isMember) {
    List<Node> members = nodes.stream().filter(node -> isMember.test(node.number)).toList();
    for (Node self : members) {
      List<String> reachable = new ArrayList<>();
      Set<String> unreachable = new HashSet<>();
      for (Node node : members) {
        (node.number == self.number || self.reaches(node) ? reachable : unreachable)
            .add("n" + node.number);
      }
      self.quotas.members(new QuotaMembers("n" + self.number, reachable, unreachable), now);
    }
  }

  /** Returns whether no node has a timer or a message in transit. */
  boolean isQuiet() {
    return events.isEmpty();
  }

  private long late(long nanos) {
    return nanos + random.nextInt(20) * MILLI;
  }

  private void after(long nanos, Runnable action) {
    events.add(new Event(now + nanos, sequence++, action));
  }
}
