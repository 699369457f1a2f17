package io.actormesh.benchmarks.application;

import io.actormesh.benchmarks.overload.KeepAliveConnection;
import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.HdrHistogram.Histogram;

/**
 * A load generator that sends requests over HTTP/1.1 connections, which stay open between runs.
 * Latency is measured from the time at which a request was due, so it includes the wait for a free
 * connection. Not thread-safe.
 */
public final class HttpLoad implements AutoCloseable {

  private static final int MAX_CONNECTIONS = 256;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  /** The time after the end of a run at which its unanswered requests count as failed. */
  private static final long GRACE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final List<Integer> ports;
  private final Supplier<byte[]> requests;
  private final Selector selector = Selector.open();
  private final List<Deque<KeepAliveConnection>> idle = new ArrayList<>();

  /** The connections that await a response, with the idle connections of the same server. */
  private final Map<KeepAliveConnection, Deque<KeepAliveConnection>> busy = new HashMap<>();

  /** The due times of the requests that wait for a connection. */
  private final Deque<Long> backlog = new ArrayDeque<>();

  private final Histogram latency = new Histogram(3);
  private long failures;
  private int turn;

  /**
   * The outcome of a run.
   *
   * @param latencyNanos the latencies of the responses with status 200
   * @param failures the number of all other requests
   */
  public record Result(Histogram latencyNanos, long failures, double seconds) {}

  /**
   * Creates a generator for servers on the loopback interface, which receive the requests in turn.
   *
   * @param target the path and query of the request
   */
  public HttpLoad(List<Integer> ports, String target) throws IOException {
    this(
        ports,
        repeat(
            ("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII)));
  }

  /** Creates a generator that obtains the bytes of each request from a supplier. */
  public HttpLoad(List<Integer> ports, Supplier<byte[]> requests) throws IOException {
    this.ports = ports;
    this.requests = requests;
    ports.forEach(port -> idle.add(new ArrayDeque<>()));
  }

  private static Supplier<byte[]> repeat(byte[] request) {
    return () -> request;
  }

  /** Keeps a fixed number of requests in flight. */
  public Result closedLoop(int inFlight, double seconds) throws IOException {
    long start = begin();
    long end = start + (long) (seconds * 1e9);
    for (long now = start; now - end < 0; now = System.nanoTime()) {
      while (busy.size() + backlog.size() < inFlight) {
        backlog.add(now);
      }
      sendAndReceive(end);
    }
    return finish(start);
  }

  /** Sends requests as a Poisson process, regardless of the responses. */
  public Result openLoop(double perSecond, double seconds, RandomGenerator random)
      throws IOException {
    long start = begin();
    long end = start + (long) (seconds * 1e9);
    long due = start;
    while (due - end < 0) {
      if (due - System.nanoTime() <= 0) {
        backlog.add(due);
        due += (long) (random.nextExponential() / perSecond * 1e9);
      } else {
        sendAndReceive(due);
      }
    }
    // A run lasts its full time, because the idle cost after the last request belongs to it.
    while (System.nanoTime() - end < 0) {
      sendAndReceive(end);
    }
    return finish(start);
  }

  private long begin() throws IOException {
    // This discards the connections that the server has closed since the previous run.
    selector.selectNow(this::onReady);
    latency.reset();
    failures = 0;
    return System.nanoTime();
  }

  private Result finish(long startNanos) throws IOException {
    long deadline = System.nanoTime() + GRACE_PERIOD_NANOS;
    while (busy.size() + backlog.size() > 0 && System.nanoTime() - deadline < 0) {
      sendAndReceive(System.nanoTime() + 10 * MILLI);
    }
    failures += busy.size() + backlog.size();
    busy.keySet().forEach(KeepAliveConnection::close);
    busy.clear();
    backlog.clear();
    return new Result(latency.copy(), failures, (System.nanoTime() - startNanos) / 1e9);
  }

  /** Sends the backlog, and waits for responses until the given time at most. */
  private void sendAndReceive(long untilNanos) throws IOException {
    while (!backlog.isEmpty() && busy.size() < MAX_CONNECTIONS) {
      send(backlog.remove());
    }
    long wait = untilNanos - System.nanoTime();
    if (wait >= MILLI) {
      selector.select(this::onReady, wait / MILLI);
    } else if (selector.selectNow(this::onReady) == 0) {
      // A selector cannot wait for less than a millisecond.
      LockSupport.parkNanos(busy.isEmpty() ? wait : Math.min(wait, POLL_NANOS));
    }
  }

  private void send(long dueNanos) throws IOException {
    turn = (turn + 1) % ports.size();
    Deque<KeepAliveConnection> pool = idle.get(turn);
    KeepAliveConnection connection =
        pool.isEmpty() ? new KeepAliveConnection(ports.get(turn), selector) : pool.pop();
    busy.put(connection, pool);
    try {
      connection.send(requests.get(), dueNanos);
    } catch (IOException closed) {
      discard(connection);
    }
  }

  private void onReady(SelectionKey key) {
    KeepAliveConnection connection = (KeepAliveConnection) key.attachment();
    try {
      int status = connection.onSelected();
      Deque<KeepAliveConnection> pool = status > 0 ? busy.remove(connection) : null;
      if (pool != null) {
        if (connection.isClosing()) {
          connection.close();
        } else {
          pool.push(connection);
        }
        if (status == 200) {
          latency.recordValue(System.nanoTime() - connection.dueNanos());
        } else {
          failures++;
        }
      }
    } catch (IOException closed) {
      discard(connection);
    }
  }

  private void discard(KeepAliveConnection connection) {
    if (busy.remove(connection) != null) {
      failures++;
    }
    idle.forEach(pool -> pool.remove(connection));
    connection.close();
  }

  @Override
  public void close() throws IOException {
    idle.forEach(pool -> pool.forEach(KeepAliveConnection::close));
    selector.close();
  }
}
