package io.actormesh.runtime.file;

import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.contract.SpooledContents;
import io.actormesh.runtime.link.InboundCall;
import io.actormesh.runtime.link.InboundHandler;
import io.actormesh.runtime.link.LoadReport;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The spooled files whose addresses this node has sent, and the server of their chunks. A file is
 * removed when its request releases it. Thread-safe.
 */
final class SharedFiles implements InboundHandler {

  static final String REMOVED = "The file has been removed. " + FileContents.LIFETIME;

  private final Executor blocking;
  private final Map<SpooledContents, UUID> ids = new ConcurrentHashMap<>();
  private final Map<UUID, FileContents.Spooled> files = new ConcurrentHashMap<>();

  SharedFiles(Executor blocking) {
    this.blocking = blocking;
  }

  /** Returns the ID of a file, which has 122 bits from a secure random number generator. */
  UUID share(FileContents.Spooled file) {
    UUID id = UUID.randomUUID();
    files.put(id, file);
    UUID earlier = ids.putIfAbsent(file.spool(), id);
    if (earlier != null) {
      files.remove(id);
      return earlier;
    }
    file.spool()
        .onRelease(
            () -> {
              files.remove(id);
              ids.remove(file.spool());
            });
    return id;
  }

  FileContents.@Nullable Spooled find(UUID id) {
    return files.get(id);
  }

  @Override
  public void onCall(InboundCall call) {
    ChunkCall.Range range;
    try {
      range = ChunkCall.Range.of(call);
    } catch (IndexOutOfBoundsException e) {
      refuse(call, RefusalReason.NOT_READABLE, "The request for a part of a file is malformed");
      return;
    }
    FileContents.Spooled file = files.get(range.id());
    if (file == null) {
      refuse(call, RefusalReason.FAILED, REMOVED);
    } else if (!range.isWithin(file.size())) {
      refuse(call, RefusalReason.NOT_READABLE, "The requested range is outside of the file");
    } else {
      blocking.execute(() -> reply(call, file, range));
    }
  }

  private static void reply(InboundCall call, FileContents.Spooled file, ChunkCall.Range range) {
    ByteBuffer chunk = ByteBuffer.allocate(range.length());
    try {
      while (chunk.hasRemaining()) {
        var unused = file.readAt(chunk, range.position() + chunk.position());
      }
    } catch (IOException | RuntimeException e) {
      refuse(call, RefusalReason.FAILED, String.valueOf(e.getMessage()));
      return;
    }
    var unused = call.reply(Unpooled.wrappedBuffer(chunk.array()), false, LoadReport.NONE);
  }

  private static void refuse(InboundCall call, RefusalReason reason, String detail) {
    var unused = call.refuse(Refusal.of(reason, detail), LoadReport.NONE);
  }
}
