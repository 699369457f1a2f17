package io.actormesh.benchmarks.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class WakeupsTest {

  @Test
  void countsTheSleepsOfAThreadUnderItsName() throws Exception {
    List<Long> pids = List.of(ProcessHandle.current().pid());
    FutureTask<Wakeups> sleeps =
        new FutureTask<>(
            () -> {
              Wakeups before = Wakeups.of(pids);
              for (int i = 0; i < 20; i++) {
                Thread.sleep(5);
              }
              return Wakeups.of(pids).since(before);
            });

    new Thread(sleeps, "sleeper-12").start();

    long ofSleeper = sleeps.get().byThreadName().getOrDefault("sleeper-", 0L);
    assertThat(ofSleeper).isBetween(10L, sleeps.get().total());
  }
}
