package io.actormesh.throttle.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.throttle.Limiter.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AdmissionQueueTest {
  private static final long MILLI = 1_000_000;

  private static final class Request extends QueuedWork {
    private final String operation;
    private final long arrivedNanos;
    private int caller;

    Request(String operation, long arrivedNanos) {
      this.operation = operation;
      this.arrivedNanos = arrivedNanos;
    }

    @Override
    public int flow() {
      return caller;
    }

    @Override
    public String operation() {
      return operation;
    }

    @Override
    public long timeLeftNanos(long nowNanos) {
      return arrivedNanos + 15_000 * MILLI - nowNanos;
    }

    @Override
    protected int priorityClass() {
      return 2;
    }

    @Override
    protected long arrivedNanos() {
      return arrivedNanos;
    }

    @Override
    protected boolean ended() {
      return false;
    }
  }

  private final AdmissionQueue<Request> queue = new AdmissionQueue<>("overload");

  private boolean tryStart(Request request, long now) {
    boolean admitted = queue.tryAdmit(request, now).admitted();
    if (admitted) {
      queue.add(request);
      assertThat(queue.take(false, now)).isSameAs(request);
    }
    return admitted;
  }

  @Test
  void overloadedDependencyLimitsOnlyItsOperation() {
    Queue<Request> database = new ArrayDeque<>();

    for (int millis = 0; millis < 60_000; millis += 10) {
      long now = millis * MILLI;
      Request read = new Request("read", now);
      assertThat(tryStart(read, now)).isTrue();
      assertThat(queue.cut(read)).isZero();
      queue.release(read, Outcome.SUCCESS, now + MILLI);
      if (millis % 40 == 0 && !database.isEmpty()) {
        queue.release(database.remove(), Outcome.SUCCESS, now);
      }
      Request report = new Request("report", now + MILLI);
      if (tryStart(report, now + MILLI)) {
        database.add(report);
      }
    }

    assertThat(database).hasSizeLessThan(200);
    assertThat(queue.cut(database.element())).isPositive();
  }

  private Request enqueue(String operation, int caller) {
    Request request = new Request(operation, 0);
    request.caller = caller;
    assertThat(queue.tryAdmit(request, 0).admitted()).isTrue();
    queue.add(request);
    return request;
  }

  @Test
  void requestPassesTheBacklogOfAnotherOperationButNotItsOwnCaller() {
    List<Request> reports =
        IntStream.range(0, 60).mapToObj(caller -> enqueue("report", caller)).toList();
    Request read = enqueue("read", 50);

    assertThat(queue.take(false, 0)).isSameAs(reports.get(50));
    assertThat(queue.take(false, 0)).isSameAs(read);
    assertThat(queue.take(false, 0)).isSameAs(reports.get(0));
  }
}
