package io.actormesh.throttle.queue;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class FairQueueTest {

  private static final class Item extends QueuedWork {
    @Override
    protected int priorityClass() {
      return 0;
    }

    final int sender;
    final int number;
    boolean ended;
    boolean promised;
    int weight = 1;

    Item(int sender, int number) {
      this.sender = sender;
      this.number = number;
    }

    @Override
    public int flow() {
      return sender;
    }

    @Override
    public int weight() {
      return weight;
    }

    @Override
    protected long arrivedNanos() {
      return number;
    }

    @Override
    protected boolean ended() {
      return ended;
    }

    @Override
    protected boolean promised() {
      return promised;
    }

    @Override
    public String toString() {
      return sender + "/" + number;
    }
  }

  private final FairQueue<Item> queue = new FairQueue<>();
  private int nextNumber;

  private Item add(int sender) {
    Item item = new Item(sender, nextNumber++);
    queue.add(item);
    return item;
  }

  private List<Integer> takeSenders(int count) {
    List<Integer> senders = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Item item = queue.take();
      senders.add(item == null ? -1 : item.sender);
      queue.recordRunTime(1_000_000);
    }
    return senders;
  }

  /**
   * Verifies that each sender's items are dequeued in FIFO order and that no item is lost. Each
   * element of {@code steps} is an operation: 0 dequeues an item, and any other value enqueues an
   * item for the sender with that number.
   */
  @Property(seed = "1")
  void losesNothingAndPreservesOrderPerSender(
      @ForAll @Size(max = 200) List<@IntRange(max = 5) Integer> steps) {
    FairQueue<Item> fair = new FairQueue<>();
    Map<Integer, Deque<Item>> model = new TreeMap<>();
    Deque<Item> all = new ArrayDeque<>();
    int number = 0;
    for (int step : steps) {
      if (step > 0) {
        Item item = new Item(step, number++);
        fair.add(item);
        model.computeIfAbsent(step, sender -> new ArrayDeque<>()).add(item);
        all.add(item);
        continue;
      }
      Item taken = fair.take();
      fair.recordRunTime(step * 1000L);
      assertThat(taken == null).isEqualTo(all.isEmpty());
      if (taken != null) {
        all.remove(taken);
        assertThat(taken).isSameAs(model.getOrDefault(taken.sender, new ArrayDeque<>()).poll());
      }
      long oldest = fair.oldestArrivedNanos(-1);
      assertThat(oldest).isEqualTo(all.isEmpty() ? -1 : all.getFirst().number);
    }
  }

  /**
   * Verifies that processing time is divided in proportion to the senders' weights, regardless of
   * the run time per item.
   */
  @Property(tries = 200, seed = "1")
  void sharesFollowWeightsWhileAllSendersAreBacklogged(
      @ForAll @Size(min = 2, max = 6) List<@IntRange(min = 1, max = 10) Integer> weights,
      @ForAll @IntRange(min = 2, max = 5000) int micros) {
    FairQueue<Item> fair = new FairQueue<>();
    int sum = weights.stream().mapToInt(weight -> weight).sum();
    int rounds = 40;
    for (int sender = 0; sender < weights.size(); sender++) {
      for (int i = 0; i < rounds * sum; i++) {
        Item item = new Item(sender, i);
        item.weight = weights.get(sender);
        fair.add(item);
      }
    }
    int[] turns = new int[weights.size()];
    for (int i = 0; i < rounds * sum; i++) {
      turns[requireNonNull(fair.take()).sender]++;
      fair.recordRunTime(micros * 1000L);
    }
    for (int sender = 0; sender < turns.length; sender++) {
      int expected = rounds * weights.get(sender);
      assertThat(turns[sender]).isBetween((int) (expected * 0.85), (int) (expected * 1.15) + 2);
    }
  }

  @Test
  void alternatesBetweenSendersRegardlessOfBacklog() {
    for (int i = 0; i < 100; i++) {
      var unused = add(1);
    }
    assertThat(takeSenders(2)).containsOnly(1);
    var unused = add(2);
    unused = add(3);
    unused = add(3);
    assertThat(takeSenders(6)).containsSequence(3, 1).containsOnlyOnce(2).startsWith(2, 3);
  }

  @Test
  void senderWithLongerRunTimeGetsFewerTurns() {
    for (int i = 0; i < 100; i++) {
      var unused = add(1);
      unused = add(2);
    }
    int[] turns = new int[3];
    for (int i = 0; i < 100; i++) {
      Item item = queue.take();
      if (item != null) {
        turns[item.sender]++;
        queue.recordRunTime(item.sender == 1 ? 9_000_000 : 1_000_000);
      }
    }
    assertThat(turns[1]).isBetween(9, 11);
  }

  @Test
  void idleSenderAccumulatesNoCredit() {
    for (int i = 0; i < 100; i++) {
      var unused = add(1);
    }
    assertThat(takeSenders(50)).containsOnly(1);
    for (int i = 0; i < 20; i++) {
      var unused = add(2);
    }
    assertThat(takeSenders(20).stream().filter(sender -> sender == 1).count()).isBetween(9L, 11L);
  }

  @Test
  void takeNewestReturnsNewestItemOfNextSender() {
    Item first = add(1);
    Item second = add(1);
    Item third = add(1);
    assertThat(queue.takeNewest()).isSameAs(third);
    assertThat(queue.takeNewest()).isSameAs(second);
    assertThat(queue.take()).isSameAs(first);
    assertThat(queue.take()).isNull();
  }

  @Test
  void takeOldestReturnsOldestItemUnlessAcknowledged() {
    Item first = add(1);
    Item second = add(2);
    Item third = add(1);
    assertThat(queue.takeOldestIf(any -> true)).isSameAs(first);
    second.promised = true;
    assertThat(queue.takeOldestIf(any -> true)).isNull();
    assertThat(takeSenders(2)).containsExactlyInAnyOrder(1, 2);
    assertThat(queue.takeOldestIf(any -> true)).isNull();
    assertThat(third.taken).isTrue();
  }

  @Test
  void completedItemDoesNotCountAsWaiting() {
    Item first = add(1);
    Item second = add(1);
    Item third = add(1);
    assertThat(queue.take()).isSameAs(first);
    assertThat(queue.oldestArrivedNanos(-1)).isEqualTo(second.number);
    queue.recordRunTime(1_000_000);
    second.ended = true;
    Item fourth = add(2);
    assertThat(queue.take()).isSameAs(fourth);
    assertThat(queue.oldestArrivedNanos(-1)).isEqualTo(third.number);
  }

  @Test
  void supportsConcurrentProducersWithSingleConsumer() throws InterruptedException {
    int perSender = 50_000;
    CountDownLatch start = new CountDownLatch(1);
    ExecutorService threads = Executors.newFixedThreadPool(3);
    for (int sender = 1; sender <= 3; sender++) {
      int from = sender;
      threads.execute(
          () -> {
            awaitQuietly(start);
            for (int i = 0; i < perSender; i++) {
              queue.add(new Item(from, i));
            }
          });
    }
    start.countDown();
    int[] next = new int[4];
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    for (int taken = 0; taken < 3 * perSender && System.nanoTime() < deadline; ) {
      Item item = queue.take();
      if (item != null) {
        assertThat(item.number).isEqualTo(next[item.sender]++);
        taken++;
      }
    }
    threads.shutdown();
    assertThat(next).containsExactly(0, perSender, perSender, perSender);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
