package io.actormesh.runtime.file;

import static java.util.Objects.requireNonNull;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.time.Timers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** This node's reads of chunks from other nodes, with their retries. Thread-safe. */
final class ChunkReads {

  /**
   * The maximum number of reads in flight to one node. Their 4 MiB stay below the default of {@code
   * link.max-unsent-replies}, however many files are being read.
   */
  static final int MAX_IN_FLIGHT = 64;

  private static final int MAX_ATTEMPTS = 5;
  private static final Duration BACKOFF = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final NodeId self;
  private final String caller;
  private final Timers timers;
  private volatile @Nullable Function<NodeId, Link> links;

  /** The nodes with reads in flight. Guarded by {@code this}. */
  private final Map<NodeId, Peer> peers = new HashMap<>();

  private static final class Peer {
    final Queue<Read> waiting = new ArrayDeque<>();
    int inFlight;
  }

  private record Read(NodeId node, ChunkCall.Range range, CompletableFuture<byte[]> bytes) {}

  ChunkReads(NodeId self, String caller, Timers timers) {
    this.self = self;
    this.caller = caller;
    this.timers = timers;
  }

  void setLinks(Function<NodeId, Link> links) {
    this.links = links;
  }

  /** Reads exactly {@code length} bytes, or fails with an {@code IOException}. */
  CompletableFuture<byte[]> read(FileAddress address, long position, int length) {
    if (address.node().equals(self)) {
      // This node's files are read directly for as long as they exist.
      return CompletableFuture.failedFuture(new IOException(SharedFiles.REMOVED));
    }
    Read read =
        new Read(
            address.node(),
            new ChunkCall.Range(address.id(), position, length),
            new CompletableFuture<>());
    if (admit(read)) {
      send(read, 1);
    }
    return read.bytes();
  }

  private synchronized boolean admit(Read read) {
    Peer peer = peers.computeIfAbsent(read.node(), node -> new Peer());
    if (peer.inFlight == MAX_IN_FLIGHT) {
      peer.waiting.add(read);
      return false;
    }
    peer.inFlight++;
    return true;
  }

  /** Ends a read, and returns the waiting read that takes its place. */
  private synchronized @Nullable Read release(NodeId node) {
    Peer peer = requireNonNull(peers.get(node));
    Read next = peer.waiting.poll();
    if (next == null && --peer.inFlight == 0) {
      peers.remove(node);
    }
    return next;
  }

  private void send(Read read, int attempt) {
    ChunkCall call =
        new ChunkCall(read.range(), caller, attempt, timers.nowNanos() + TIMEOUT.toNanos());
    var unused = call.result.thenAccept(result -> onResult(read, attempt, result));
    requireNonNull(links).apply(read.node()).send(call);
  }

  private void onResult(Read read, int attempt, ChunkCall.Result result) {
    if (result.retryable() && attempt < MAX_ATTEMPTS) {
      var unused =
          timers.schedule(BACKOFF.multipliedBy(1L << (attempt - 1)), () -> send(read, attempt + 1));
      return;
    }
    Read next = release(read.node());
    if (result.bytes() != null) {
      read.bytes().complete(result.bytes());
    } else {
      read.bytes()
          .completeExceptionally(
              new IOException(
                  "Failed to read an uploaded file from "
                      + read.node().address()
                      + ". "
                      + result.problem()));
    }
    if (next != null) {
      send(next, 1);
    }
  }
}
