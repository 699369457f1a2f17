package io.actormesh.runtime.link;

import static io.actormesh.runtime.link.LongAwait.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ThreadActivityTest {
  @ParameterizedTest
  @CsvSource({
    "true, 0, BLOCKED",
    "true, 900, COMPUTING",
    "false, 900, COMPUTING",
    "false, 0, RUNNABLE"
  })
  void cpuTimeDistinguishesWaitingFromComputing(
      boolean inNative, long cpuNanos, ThreadActivity.State expected) {
    ThreadActivity activity = new ThreadActivity(Thread.currentThread());
    var unused = activity.classifyRunnable(inNative, 5_000, 0);

    assertThat(activity.classifyRunnable(inNative, 5_000 + cpuNanos, 1_000)).isEqualTo(expected);
  }

  @Test
  void threadThatWaitsForASocketIsBlocked() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread thread = new Thread(new FutureTask<>(server::accept));
      thread.start();
      ThreadActivity activity = new ThreadActivity(thread);

      await().until(() -> activity.sample() == ThreadActivity.State.BLOCKED && thread.isAlive());
    }
  }
}
