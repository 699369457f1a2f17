package io.actormesh.state.journal;

import io.actormesh.state.row.Conversions;
import io.actormesh.state.row.JournalRow;
import java.util.List;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import scala.Function1;
import scala.runtime.BoxedUnit;

/** The events that a recovery still needs. The stages of one replay use an instance in sequence. */
final class Replay {

  final String id;
  final long to;

  private final Function1<PersistentRepr, BoxedUnit> receiver;
  private long next;
  private long remaining;
  private boolean started;

  /** Creates a replay with the arguments of {@code asyncReplayMessages}. */
  Replay(String id, long from, long to, long max, Function1<PersistentRepr, BoxedUnit> receiver) {
    this.id = id;
    this.next = from;
    this.to = to;
    this.remaining = max;
    this.receiver = receiver;
  }

  /** Returns the lowest sequence number that has not been sent. */
  long next() {
    return next;
  }

  /** Returns the number of events that the next page may have. */
  int limit(int pageSize) {
    return (int) Math.min(pageSize, remaining);
  }

  boolean hasStarted() {
    return started;
  }

  /** Sends a page of events, and returns whether more may follow. */
  boolean send(List<JournalRow> page, Serialization serialization) {
    started = true;
    // The events before a deletion cannot affect the state.
    int first = Math.max(0, JournalRow.lastDeletion(page));
    remaining -= first;
    for (JournalRow row : page.subList(first, page.size())) {
      next = row.sequenceNumber() + 1;
      remaining--;
      // The receiver applies the journal's event adapters.
      var unused = Conversions.run(() -> receiver.apply(row.read(serialization)));
    }
    return !page.isEmpty() && next <= to && remaining > 0;
  }
}
