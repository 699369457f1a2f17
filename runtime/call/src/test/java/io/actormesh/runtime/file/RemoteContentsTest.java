package io.actormesh.runtime.file;

import static io.actormesh.runtime.contract.FileContents.CHUNK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.link.LinkFailure;
import io.actormesh.runtime.link.LinkState;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.OutboundCall;
import io.actormesh.test.VirtualTime;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RemoteContentsTest {

  private static final FileAddress ADDRESS =
      new FileAddress(new NodeId("gateway:1", 1), new UUID(1, 2));

  private final VirtualTime time = new VirtualTime();
  private final ChunkReads reads = new ChunkReads(new NodeId("worker:1", 1), "worker", time);
  private final List<ChunkCall> sent = new ArrayList<>();
  private Consumer<ChunkCall> server = call -> {};

  @BeforeEach
  void connect() {
    Link link =
        new Link() {
          @Override
          public void send(OutboundCall call) {
            sent.add((ChunkCall) call);
            server.accept((ChunkCall) call);
          }

          @Override
          public void recall(OutboundCall call) {}

          @Override
          public LinkState state() {
            return LinkState.UP;
          }
        };
    reads.setLinks(node -> link);
  }

  private static void reply(ChunkCall call, int bytes) {
    call.onReply(Unpooled.wrappedBuffer(new byte[bytes]), false, LoadReport.NONE);
  }

  private InputStream open(long size) {
    FileContents contents = new RemoteContents(ADDRESS, size, new byte[32], reads);
    return contents.open();
  }

  @Test
  void readerRequestsOnlyAFewChunksAhead() throws IOException {
    server = call -> reply(call, CHUNK_BYTES);
    InputStream in = open(5L << 30);
    assertThat(sent).isEmpty();

    assertThat(in.readNBytes(CHUNK_BYTES)).hasSize(CHUNK_BYTES);

    assertThat(sent).hasSize(RemoteContents.READ_AHEAD);
  }

  @Test
  void incompleteChunkFailsEveryLaterRead() throws IOException {
    server = call -> reply(call, sent.size() == 2 ? 1 : CHUNK_BYTES);
    InputStream in = open(3 * CHUNK_BYTES);

    assertThat(in.readNBytes(CHUNK_BYTES)).hasSize(CHUNK_BYTES);
    assertThatThrownBy(in::read).isInstanceOf(IOException.class);
    assertThatThrownBy(in::read).isInstanceOf(IOException.class);
  }

  @Test
  void chunkIsReadAgainAfterABrokenConnection() {
    CompletableFuture<byte[]> chunk = reads.read(ADDRESS, 0, 3);

    sent.get(0).onFailed(LinkFailure.BROKEN, true, "reset");
    time.advance(Duration.ofSeconds(1));
    reply(sent.get(1), 3);

    assertThat(chunk.getNow(new byte[0])).hasSize(3);
  }

  @Test
  void readFailsIfTheNodeStaysUnavailable() {
    server = call -> call.onFailed(LinkFailure.NOT_CONNECTED, false, "refused");
    CompletableFuture<byte[]> chunk = reads.read(ADDRESS, 0, 3);

    time.advance(Duration.ofSeconds(2));

    assertThat(chunk)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(IOException.class)
        .withMessageContainingAll("gateway:1", "upload the file again")
        .withMessageNotContaining(ADDRESS.id().toString());
  }

  @Test
  void readsBeyondTheLimitOfANodeWaitForTheirTurn() {
    List<CompletableFuture<byte[]>> chunks =
        IntStream.range(0, 200).mapToObj(at -> reads.read(ADDRESS, at, 1)).toList();
    assertThat(sent).hasSize(ChunkReads.MAX_IN_FLIGHT);

    for (int i = 0; i < chunks.size(); i++) {
      reply(sent.get(i), 1);
    }

    assertThat(chunks).allMatch(CompletableFuture::isDone);
  }
}
