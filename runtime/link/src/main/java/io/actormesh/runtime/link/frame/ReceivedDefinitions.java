package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.link.OperationKey;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operations and caller names to which a peer has assigned IDs in DEFINE frames. IDs are
 * sequential, starting at 0. Confined to the event loop.
 */
public final class ReceivedDefinitions {

  /**
   * The maximum definition ID, which bounds the memory of a connection. A caller replaces its
   * connection before it reaches this ID.
   */
  static final int MAX_ID = 10_000;

  private final List<OperationKey> operations = new ArrayList<>();
  private final List<String> callers = new ArrayList<>();

  public void define(ByteBuf body) {
    int kind = body.readByte();
    if (kind == SentDefinitions.OPERATION) {
      checkId(body, operations.size());
      operations.add(
          new OperationKey(
              FrameFields.readText(body),
              FrameFields.readText(body),
              FrameFields.readText(body),
              FrameFields.readText(body),
              body.readBoolean()));
    } else if (kind == SentDefinitions.CALLER) {
      checkId(body, callers.size());
      callers.add(FrameFields.readText(body));
    }
  }

  public @Nullable OperationKey operation(int id) {
    return id < operations.size() ? operations.get(id) : null;
  }

  public String caller(int id) {
    return id < callers.size() ? callers.get(id) : "";
  }

  private static void checkId(ByteBuf body, int expected) {
    int id = FrameFields.readInt(body, MAX_ID, "definition ID");
    if (id != expected) {
      throw new LinkProtocolException(
          CloseReason.PROTOCOL_ERROR, "definition ID: " + id + " (expected: " + expected + ")");
    }
  }
}
