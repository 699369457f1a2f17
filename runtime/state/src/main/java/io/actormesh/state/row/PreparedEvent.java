package io.actormesh.state.row;

import io.actormesh.runtime.state.DeletionMarker;
import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.runtime.state.StateSerializer;
import io.actormesh.state.row.JournalRow.Value;
import io.actormesh.state.sql.ExtraRow;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * An event that its entity has serialized. One write can contain the events of several calls, so
 * each has its own origin.
 *
 * @param followUp the expiry or erasure that the event schedules, or null
 * @param indexRows the changes that commit with the event
 * @param created non-null if the event's write is only for an entity without stored data. The
 *     journal sets it after the commit, and reports success even if it has skipped the write
 */
public record PreparedEvent(
    Value value,
    @Nullable EventOrigin origin,
    @Nullable FollowUp followUp,
    Map<String, ExtraRow> indexRows,
    @Nullable AtomicBoolean created) {

  public PreparedEvent(Value value, @Nullable EventOrigin origin) {
    this(value, origin, null, Map.of(), null);
  }

  public PreparedEvent withIndexRows(Map<String, ExtraRow> rows) {
    return new PreparedEvent(value, origin, followUp, rows, created);
  }

  public PreparedEvent ifEntityIsNew(AtomicBoolean outcome) {
    return new PreparedEvent(value, origin, followUp, indexRows, outcome);
  }

  public boolean hasExtraRows() {
    return followUp != null || !indexRows.isEmpty();
  }

  /** Returns a deletion marker. It has no origin, because it outlasts the erasure. */
  public static PreparedEvent deletion(String service, String key) {
    Value marker = new Value(StateSerializer.IDENTIFIER, DeletionMarker.MANIFEST, new byte[0]);
    return new PreparedEvent(
        marker, EventOrigin.NONE, new FollowUp(service, key, 0, marker, true), Map.of(), null);
  }
}
