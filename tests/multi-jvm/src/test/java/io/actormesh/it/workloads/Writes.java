package io.actormesh.it.workloads;

import static java.util.stream.Collectors.toSet;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.it.checker.Client;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.workloads.History.Write;
import io.actormesh.runtime.failure.FailureCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The deposits of {@link EventWorkload}. The ID of each is its idempotency key, and ends with the
 * name of the latest fault, so that a violation shows when it occurred. Thread-safe.
 */
final class Writes {

  private static final String PATH = "/accounts/deposit";

  /** A write and everything that its client has observed. */
  final class TrackedWrite {
    final String id = "w" + lastId.incrementAndGet() + "-" + phase;
    final String account;
    private final List<Long> replies = new CopyOnWriteArrayList<>();
    private volatile boolean acknowledged;
    private volatile boolean staleRead;

    private TrackedWrite(String account) {
      this.account = account;
    }

    /** Sends one request, and returns whether the mesh confirmed that the write is applied. */
    boolean send() throws IOException, InterruptedException {
      Response response = client.send("POST", PATH, id, body());
      if (!response.failed()) {
        acknowledge(response);
      }
      return !response.failed();
    }

    void sendUntilAcknowledged() throws IOException, InterruptedException {
      acknowledge(client.sendUntilServed("POST", PATH, id, body()));
    }

    private Map<String, String> body() {
      return Map.of("id", account, "account", account, "write", id);
    }

    private void acknowledge(Response response) throws IOException {
      if (response.ok()) {
        replies.add(response.json().path("sequenceNumber").asLong());
      } else if (!response.code().equals(FailureCode.REPLY_LOST.code())) {
        throw new AssertionError("The mesh rejected " + id + ": " + response);
      }
      acknowledged = true;
    }

    /** Reads the account's row, for which the node waits until the view has applied its events. */
    void readFromView() throws IOException, InterruptedException {
      Response row = client.send("GET", "/statements/" + account, "", "");
      if (row.ok()) {
        viewReads.incrementAndGet();
        staleRead = !List.of(row.body().split(" ", -1)).contains(id);
      }
    }
  }

  private final Client client;
  private final AtomicInteger lastId = new AtomicInteger();
  private final AtomicInteger viewReads = new AtomicInteger();
  private final List<TrackedWrite> writes = new CopyOnWriteArrayList<>();
  private volatile String phase = "START";

  Writes(Client client) {
    this.client = client;
  }

  void enterPhase(String name) {
    phase = name;
  }

  /** Creates a write without sending it. The writes of one account must not overlap. */
  TrackedWrite prepare(String account) {
    TrackedWrite write = new TrackedWrite(account);
    writes.add(write);
    return write;
  }

  @CanIgnoreReturnValue
  TrackedWrite write(String account) throws IOException, InterruptedException {
    TrackedWrite write = prepare(account);
    write.sendUntilAcknowledged();
    return write;
  }

  /** Repeats randomly chosen acknowledged writes, whose keys the mesh must still know. */
  void repeatEarlier(int count, Random random) throws IOException, InterruptedException {
    List<TrackedWrite> earlier = new ArrayList<>(writes);
    earlier.removeIf(write -> !write.acknowledged);
    Collections.shuffle(earlier, random);
    for (TrackedWrite write : earlier.subList(0, Math.min(count, earlier.size()))) {
      write.sendUntilAcknowledged();
    }
  }

  /** Returns the IDs of all writes that have been created. */
  Set<String> ids() {
    return writes.stream().map(write -> write.id).collect(toSet());
  }

  int viewReads() {
    return viewReads.get();
  }

  List<Write> acknowledged() {
    return writes.stream()
        .filter(write -> write.acknowledged)
        .map(write -> new Write(write.id, write.account, write.replies, write.staleRead))
        .toList();
  }
}
