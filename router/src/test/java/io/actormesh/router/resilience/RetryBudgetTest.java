package io.actormesh.router.resilience;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class RetryBudgetTest {

  private static final long SECOND = SECONDS.toNanos(1);
  private static final BudgetSettings TWENTY_PERCENT = new BudgetSettings(0.2, 0);

  /** A start time shortly before the nanosecond clock overflows. */
  private static final long START = Long.MAX_VALUE - 3 * SECOND;

  private RetryBudget budget = new RetryBudget(START);

  private int withdraw(int tries, BudgetSettings settings, long now) {
    int granted = 0;
    for (int i = 0; i < tries; i++) {
      granted += budget.tryWithdraw(settings, now) ? 1 : 0;
    }
    return granted;
  }

  private void recordReplies(int calls, long now) {
    for (int i = 0; i < calls; i++) {
      budget.recordReply(now);
    }
  }

  @Test
  void allowsFractionOfRepliesInLastTenSeconds() {
    recordReplies(500, START);
    recordReplies(500, START + 5 * SECOND);

    assertThat(withdraw(1000, TWENTY_PERCENT, START + 5 * SECOND)).isEqualTo(200);
    assertThat(withdraw(1000, TWENTY_PERCENT, START + 9 * SECOND)).isZero();
    recordReplies(100, START + 14 * SECOND);
    assertThat(withdraw(1000, TWENTY_PERCENT, START + 14 * SECOND)).isZero();
    recordReplies(1000, START + 15 * SECOND);
    assertThat(withdraw(1000, TWENTY_PERCENT, START + 15 * SECOND)).isEqualTo(20);
    assertThat(withdraw(1000, TWENTY_PERCENT, START + 16 * SECOND)).isEqualTo(200);
    assertThat(budget.retries()).isEqualTo(420);
    assertThat(budget.refusals()).isEqualTo(5000 - 420);
  }

  @Test
  void allowsMinimumRetriesForRarelyCalledServices() {
    assertThat(budget.available(BudgetSettings.DEFAULTS, START)).isEqualTo(100);
    assertThat(withdraw(1000, BudgetSettings.DEFAULTS, START)).isEqualTo(100);
    assertThat(budget.available(BudgetSettings.DEFAULTS, START)).isZero();
    assertThat(budget.available(TWENTY_PERCENT, START)).isZero();
    assertThat(withdraw(1000, BudgetSettings.DEFAULTS, START + 10 * SECOND)).isZero();
    assertThat(withdraw(1000, BudgetSettings.DEFAULTS, START + 11 * SECOND)).isEqualTo(100);
    assertThat(withdraw(1000, BudgetSettings.DEFAULTS, START + 1000 * SECOND)).isEqualTo(100);
    assertThat(withdraw(1, new BudgetSettings(0, 0), START + 2000 * SECOND)).isZero();
  }

  @Property(tries = 300, seed = "1")
  void neverExceedsRatioInAnyTenSecondWindow(
      @ForAll @Size(min = 1, max = 60) List<@IntRange(max = 400) Integer> repliesPerSecond,
      @ForAll @IntRange(max = 400) int triesPerSecond) {
    budget = new RetryBudget(START);
    List<Integer> retries = new ArrayList<>();
    for (int second = 0; second < repliesPerSecond.size(); second++) {
      long now = START + second * SECOND;
      recordReplies(repliesPerSecond.get(second), now);
      retries.add(withdraw(triesPerSecond, TWENTY_PERCENT, now));

      int allowed = sumOfLast(10, repliesPerSecond.subList(0, second + 1)) / 5;
      if (retries.get(second) > 0) {
        assertThat(sumOfLast(11, retries)).isLessThanOrEqualTo(allowed);
      }
      if (retries.get(second) < triesPerSecond) {
        assertThat(sumOfLast(11, retries)).isGreaterThanOrEqualTo(allowed);
      }
    }
  }

  private static int sumOfLast(int seconds, List<Integer> perSecond) {
    int size = perSecond.size();
    return perSecond.subList(Math.max(0, size - seconds), size).stream()
        .mapToInt(Integer::intValue)
        .sum();
  }

  @Test
  void concurrentWithdrawalsDoNotExceedBudget() throws Exception {
    recordReplies(5000, START);
    CountDownLatch startSignal = new CountDownLatch(1);
    int[] granted = new int[4];
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < granted.length; i++) {
      int index = i;
      Thread thread =
          new Thread(
              () -> {
                try {
                  startSignal.await();
                } catch (InterruptedException stopped) {
                  return;
                }
                granted[index] = withdraw(1000, TWENTY_PERCENT, START);
              });
      threads.add(thread);
      thread.start();
    }
    startSignal.countDown();
    for (Thread thread : threads) {
      thread.join(SECONDS.toMillis(20));
    }

    assertThat(granted[0] + granted[1] + granted[2] + granted[3]).isEqualTo(1000);
  }
}
