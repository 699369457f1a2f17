package io.actormesh.runtime.link.frame;

import io.actormesh.runtime.link.OperationKey;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assigns numeric IDs to the operations and caller names used on a connection. On first use, a
 * DEFINE frame is written before the call that refers to the ID. Confined to the connection's event
 * loop.
 */
public final class SentDefinitions {

  public static final int OPERATION = 1;
  public static final int CALLER = 2;

  /** The number of IDs after which the connection is replaced, while calls can still use it. */
  private static final int RENEW_AT = ReceivedDefinitions.MAX_ID * 9 / 10;

  private final Map<OperationKey, Integer> operations = new HashMap<>();
  private final Map<String, Integer> callers = new HashMap<>();
  private @Nullable OperationKey lastKey;
  private int lastId;
  private @Nullable String lastCaller;
  private int lastCallerId;

  /** The number of assigned IDs of the kind that has more. */
  private int assigned;

  /** Returns whether so many IDs are assigned that the connection should be replaced. */
  public boolean isNearlyExhausted() {
    return assigned >= RENEW_AT;
  }

  /** Returns whether the peer would reject another ID, so that no call may be written. */
  public boolean isExhausted() {
    return assigned > ReceivedDefinitions.MAX_ID;
  }

  @SuppressWarnings("ReferenceEquality") // Reference equality is a fast path before the map lookup.
  public int operation(OperationKey key, FrameOutbox outbox, FrameWriter writer) {
    if (key == lastKey) {
      return lastId;
    }
    Integer existing = operations.get(key);
    int id = existing == null ? defineOperation(key, outbox.nextFrameBuffer(), writer) : existing;
    lastKey = key;
    lastId = id;
    return id;
  }

  public int caller(String name, FrameOutbox outbox, FrameWriter writer) {
    if (!name.equals(lastCaller)) {
      Integer existing = callers.get(name);
      lastCallerId =
          existing == null ? defineCaller(name, outbox.nextFrameBuffer(), writer) : existing;
      lastCaller = name;
    }
    return lastCallerId;
  }

  private int defineOperation(OperationKey key, ByteBuf out, FrameWriter writer) {
    int id = operations.size();
    operations.put(key, id);
    assigned = Math.max(assigned, id + 1);
    int start = writer.begin(out, FrameType.DEFINE, 0);
    out.writeByte(OPERATION);
    FrameFields.writeVarint(out, id);
    FrameFields.writeText(out, key.service());
    FrameFields.writeText(out, key.operation());
    FrameFields.writeText(out, key.codec());
    FrameFields.writeText(out, key.schema());
    out.writeBoolean(key.oneWay());
    writer.end(out, start);
    return id;
  }

  private int defineCaller(String name, ByteBuf out, FrameWriter writer) {
    int id = callers.size();
    callers.put(name, id);
    assigned = Math.max(assigned, id + 1);
    int start = writer.begin(out, FrameType.DEFINE, 0);
    out.writeByte(CALLER);
    FrameFields.writeVarint(out, id);
    FrameFields.writeText(out, name);
    writer.end(out, start);
    return id;
  }
}
