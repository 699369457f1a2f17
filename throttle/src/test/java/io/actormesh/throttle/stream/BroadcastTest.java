package io.actormesh.throttle.stream;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.apache.pekko.stream.BufferOverflowException;
import org.apache.pekko.stream.testkit.TestSubscriber;
import org.apache.pekko.stream.testkit.javadsl.TestSink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class BroadcastTest {

  @RegisterExtension static final Streams STREAMS = new Streams();

  private final Broadcast<Integer> broadcast = new Broadcast<>(4);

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
    assertThat(bytesPerDelivery(1_000)).isLessThan(2 * bytesPerDelivery(10));
  }

  private TestSubscriber.Probe<Integer> subscribe() {
    return broadcast.source().runWith(TestSink.create(STREAMS.system), STREAMS.system);
  }

  private static long bytesPerDelivery(int streams) throws Exception {
    Broadcast<Integer> elements = new Broadcast<>(4);
    Semaphore delivered = new Semaphore(0);
    for (int i = 0; i < streams; i++) {
      var unused = elements.source().runForeach(element -> delivered.release(), STREAMS.system);
    }
    long before = 0;
    // The first round includes the start of the streams.
    for (int round = 0; round <= 20; round++) {
      before = round == 1 ? allocatedBytes() : before;
      elements.publish(round);
      assertThat(delivered.tryAcquire(streams, 20, SECONDS)).isTrue();
    }
    long bytes = allocatedBytes() - before;
    elements.complete();
    return bytes / 20 / streams;
  }

  private static long allocatedBytes() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] ids =
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().startsWith("streams-"))
            .mapToLong(Thread::getId)
            .toArray();
    return LongStream.of(threads.getThreadAllocatedBytes(ids)).sum();
  }
}
