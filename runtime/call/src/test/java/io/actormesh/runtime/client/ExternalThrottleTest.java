package io.actormesh.runtime.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.call.Priority;
import io.actormesh.runtime.limit.HttpResource;
import io.actormesh.throttle.Limiter.Outcome;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class ExternalThrottleTest {
  private final ExternalThrottle throttle = new ExternalThrottle(new SplittableRandom(1), 0);
  private long nowNanos;

  /** Makes 1,000 calls within a second, and returns the number of those that are sent. */
  private int send(IntFunction<String> path, Outcome outcome) {
    return send(1000, path, outcome);
  }

  private int send(int count, IntFunction<String> path, Outcome outcome) {
    int sent = 0;
    for (int i = 0; i < count; i++) {
      nowNanos += 1_000_000;
      int resource = HttpResource.templateHash("POST", path.apply(i));
      if (throttle.tryAcquire(resource, id -> id, Priority.NORMAL, nowNanos) == null) {
        throttle.release(resource, id -> id, outcome, nowNanos, nowNanos);
        sent++;
      }
    }
    return sent;
  }

  /** Returns a distinct name that does not look like an ID. */
  private static String name(int number) {
    return number == 0 ? "" : name(number / 26) + (char) ('a' + number % 26);
  }

  @Test
  void failingPathIsThrottledButTheOthersAreNot() {
    assertThat(send(i -> "/orders/" + i + "/charge", Outcome.DROPPED)).isLessThan(400);

    assertThat(send(1, i -> "/orders/7/refund", Outcome.DROPPED)).isOne();
    assertThat(send(20, i -> "/orders/" + i + "/refund", Outcome.SUCCESS)).isEqualTo(20);
    assertThat(send(20, i -> "/reserve?item=" + name(i), Outcome.SUCCESS)).isEqualTo(20);
    assertThat(send(i -> "/orders/" + i + "/charge", Outcome.DROPPED)).isLessThan(300);
  }

  @Test
  void serviceThatIsDownIsProtectedWithAnyNumberOfPaths() {
    send(i -> "/users/" + name(i), Outcome.DROPPED);

    assertThat(send(i -> "/users/" + name(1000 + i), Outcome.DROPPED)).isLessThan(300);
  }

  @Test
  void pathThatHasSucceededIsNotThrottledAmongTooManyFailingOnes() {
    send(i -> "/users/" + name(i), Outcome.DROPPED);
    send(50, i -> "/reserve", Outcome.SUCCESS);
    send(i -> "/users/" + name(1000 + i), Outcome.DROPPED);

    assertThat(send(20, i -> "/reserve", Outcome.SUCCESS)).isEqualTo(20);
  }
}
