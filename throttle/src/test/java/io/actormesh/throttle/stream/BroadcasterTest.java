package io.actormesh.throttle.stream;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.pekko.stream.BufferOverflowException;
import org.apache.pekko.stream.testkit.TestSubscriber;
import org.apache.pekko.stream.testkit.javadsl.TestSink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class BroadcasterTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private final Broadcaster<Integer> broadcast = new Broadcaster<>(4);

  @Test
  void streamReceivesLaterElementsAndTheEnd() {
    broadcast.publish(0);
    var stream = subscribe();
    subscribe().cancel();
    broadcast.publish(1);
    broadcast.publish(2);
    broadcast.complete();

    stream.request(3);
    stream.expectNext(1);
    stream.expectNext(2);
    stream.expectComplete();
    subscribe().request(1).expectComplete();
  }

  @Test
  void slowStreamFailsWithoutDelayingTheOthers() {
    var slow = subscribe().ensureSubscription();
    var fast = subscribe().request(100);
    for (int i = 0; i < 100; i++) {
      broadcast.publish(i);
      fast.expectNext(i);
    }

    assertThat(slow.expectError()).isInstanceOf(BufferOverflowException.class);
  }

  @Test
  void deliveryAllocatesNoMoreWithManyStreams() throws Exception {
    assertThat(bytesPerDelivery(1_000)).isPositive().isLessThan(2 * bytesPerDelivery(10));
  }

  private TestSubscriber.Probe<Integer> subscribe() {
    return broadcast.source().runWith(TestSink.create(STREAMS.system), STREAMS.system);
  }

  private static long bytesPerDelivery(int streams) throws Exception {
    Broadcaster<Integer> elements = new Broadcaster<>(4);
    Semaphore delivered = new Semaphore(0);
    Set<Long> threads = ConcurrentHashMap.newKeySet();
    for (int i = 0; i < streams; i++) {
      var unused =
          elements
              .source()
              .runForeach(
                  element -> {
                    threads.add(Thread.currentThread().getId());
                    delivered.release();
                  },
                  STREAMS.system);
    }
    // The lowest round excludes the start of the streams and of their threads.
    long lowest = Long.MAX_VALUE;
    for (int round = 0; round < 10; round++) {
      long before = allocatedBytes(threads);
      elements.publish(round);
      assertThat(delivered.tryAcquire(streams, 20, SECONDS)).isTrue();
      lowest = Math.min(lowest, allocatedBytes(threads) - before);
    }
    elements.complete();
    return lowest / streams;
  }

  /** Returns the bytes that the given threads and the current one have allocated. */
  private static long allocatedBytes(Set<Long> ids) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    return threads.getCurrentThreadAllocatedBytes()
        + ids.stream().mapToLong(threads::getThreadAllocatedBytes).sum();
  }
}
