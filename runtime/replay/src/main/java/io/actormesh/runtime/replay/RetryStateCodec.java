package io.actormesh.runtime.replay;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The form in which nodes send a {@link RetryState}. A reader ignores any bytes that follow it. */
public final class RetryStateCodec {
  private static final int STARTED = 1;
  private static final int STUCK = 2;
  private static final int REEVALUATE = 4;
  private static final int HAS_CALL = 8;
  private static final int CAUSED = 16;

  private RetryStateCodec() {}

  public static byte[] toBytes(RetryState state) {
    FailedCall call = state.call();
    List<Integer> rejection = call == null ? List.of() : call.rejection();
    byte[] group = state.group().getBytes(StandardCharsets.UTF_8);
    int fixed = 3 + Short.BYTES + Integer.BYTES + 2 * Long.BYTES;
    ByteBuffer out =
        ByteBuffer.allocate(
            fixed + group.length + Integer.BYTES * (rejection.size() + 2 * state.reuses().size()));
    int flags =
        (state.started() ? STARTED : 0)
            | (state.stuck() ? STUCK : 0)
            | (state.reevaluate() ? REEVALUATE : 0)
            | (call == null ? 0 : HAS_CALL | (call.caused() ? CAUSED : 0));
    out.put((byte) flags).putLong(state.tenure()).putLong(state.notBefore().toEpochMilli());
    out.putShort((short) group.length).put(group);
    out.putInt(call == null ? 0 : call.id()).put((byte) rejection.size());
    rejection.forEach(out::putInt);
    out.put((byte) state.reuses().size());
    state.reuses().forEach(each -> out.putInt(each.step()).putInt(each.request()));
    return out.array();
  }

  /**
   * Reads the output of {@link #toBytes}.
   *
   * @throws java.nio.BufferUnderflowException if the input is truncated
   */
  public static RetryState read(ByteBuffer in) {
    int flags = in.get();
    long tenure = in.getLong();
    Instant notBefore = Instant.ofEpochMilli(in.getLong());
    byte[] group = new byte[Short.toUnsignedInt(in.getShort())];
    int call = in.get(group).getInt();
    List<Integer> rejection = new ArrayList<>();
    for (int count = in.get(); count > 0; count--) {
      rejection.add(in.getInt());
    }
    List<RefusedReuse> reuses = new ArrayList<>();
    for (int count = in.get(); count > 0; count--) {
      reuses.add(new RefusedReuse(in.getInt(), in.getInt()));
    }
    return new RetryState(
        (flags & STARTED) != 0,
        tenure,
        notBefore,
        new String(group, StandardCharsets.UTF_8),
        (flags & STUCK) != 0,
        0,
        (flags & HAS_CALL) == 0 ? null : new FailedCall(call, (flags & CAUSED) != 0, rejection),
        reuses,
        (flags & REEVALUATE) != 0);
  }
}
