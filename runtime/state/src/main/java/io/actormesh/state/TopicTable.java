package io.actormesh.state;

import io.actormesh.runtime.events.topic.TopicProtocol;
import io.actormesh.runtime.events.topic.TopicStorage;
import io.actormesh.runtime.state.ConsumerStore;
import io.actormesh.runtime.state.RegisteredConsumer;
import io.actormesh.state.sql.Jdbc;
import io.actormesh.state.sql.SqlTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The journal rows of one topic. All methods block. */
final class TopicTable implements TopicStorage.Messages {

  /** The maximum number of messages that one batch reads or deletes. */
  static final int BATCH = 500;

  /** The range lets the primary key bound the scan, which LIKE does not in most collations. */
  private static final String OF_TOPIC =
      " FROM {event_journal} WHERE {persistenceId} > ? AND {persistenceId} < ?"
          + " AND {persistenceId} LIKE ? AND NOT {deleted}";

  private static final String ANY = "SELECT 1" + OF_TOPIC + " AND {writeTimestamp} <= ?";

  private static final String SELECT =
      "SELECT {persistenceId}, {sequenceNumber}, {writeTimestamp}" + OF_TOPIC;

  private static final String IN_ORDER = " ORDER BY {persistenceId}, {sequenceNumber} LIMIT ";

  /** The timestamp spares the new messages of a key that another node has emptied concurrently. */
  private static final String DELETE =
      "DELETE FROM {event_journal}"
          + " WHERE {persistenceId} = ? AND {sequenceNumber} <= ? AND {writeTimestamp} < ?";

  private record Row(String key, long sequenceNumber, Instant time) {}

  private final JdbcStateDatabase database;
  private final SqlTemplate journal;
  private final String topic;
  private final String prefix;
  private final String limit;

  TopicTable(JdbcStateDatabase database, SqlTemplate journal, String topic) {
    this.database = database;
    this.journal = journal;
    this.topic = topic;
    this.prefix = TopicProtocol.idPrefix(topic);
    this.limit = TopicProtocol.idLimit(topic);
  }

  @Override
  public boolean anyStoredBy(Instant time) {
    String sql = journal.expand(ANY + IN_ORDER + 1);
    return database.run(
        connection ->
            Jdbc.exists(connection, sql, prefix, limit, prefix + "%", time.toEpochMilli()));
  }

  @Override
  public Optional<String> expire(String afterKey, Instant cutoff, Instant idleCutoff) {
    List<Row> rows = select(afterKey);
    Map<String, Long> upTo = expired(rows, cutoff, idleCutoff);
    if (!upTo.isEmpty()) {
      sparePending(upTo);
      delete(upTo, cutoff);
    }
    if (rows.size() < BATCH) {
      return Optional.empty();
    }
    // The last key may have more expired messages, in which case the next batch starts with it.
    Row last = rows.get(BATCH - 1);
    boolean revisit = upTo.getOrDefault(last.key(), 0L) == last.sequenceNumber();
    return revisit ? Optional.of(keyBefore(last.key(), rows, afterKey)) : Optional.of(last.key());
  }

  private List<Row> select(String afterKey) {
    return database.run(
        connection ->
            Jdbc.query(
                connection,
                journal.expand(SELECT + IN_ORDER + BATCH),
                row ->
                    new Row(
                        row.getString(1).substring(prefix.length()),
                        row.getLong(2),
                        Instant.ofEpochMilli(row.getLong(3))),
                prefix + afterKey,
                limit,
                prefix + "%"));
  }

  /** Returns the last sequence number of the unbroken series of expired messages of each key. */
  private static Map<String, Long> expired(List<Row> rows, Instant cutoff, Instant idleCutoff) {
    Map<String, Long> upTo = new HashMap<>();
    String retainedKey = "";
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      boolean hasSuccessor = i + 1 < rows.size() && rows.get(i + 1).key().equals(row.key());
      boolean expired =
          row.time().isBefore(cutoff) && (hasSuccessor || row.time().isBefore(idleCutoff));
      if (!expired) {
        retainedKey = row.key();
      } else if (!row.key().equals(retainedKey)) {
        upTo.put(row.key(), row.sequenceNumber());
      }
    }
    return upTo;
  }

  /**
   * Lowers each key's bound below its first pending message. If a subscription is registered after
   * this check, the journal's trigger protects the messages that it needs.
   */
  private void sparePending(Map<String, Long> upTo) {
    ConsumerStore store = database.consumers();
    Collection<String> keys = List.copyOf(upTo.keySet());
    for (RegisteredConsumer consumer : store.consumers()) {
      if (!consumer.source().service().equals(topic)) {
        continue;
      }
      if (!consumer.active()) {
        upTo.clear();
        return;
      }
      store
          .firstPending(consumer, keys)
          .forEach((key, pending) -> upTo.merge(key, pending.first() - 1, Math::min));
    }
  }

  private void delete(Map<String, Long> upTo, Instant cutoff) {
    List<Object[]> keys = new ArrayList<>();
    upTo.forEach((key, last) -> keys.add(new Object[] {prefix + key, last, cutoff.toEpochMilli()}));
    database.run(
        connection ->
            Jdbc.inTransaction(
                connection,
                transaction -> {
                  Jdbc.batch(transaction, journal.expand(DELETE), keys);
                  return keys.size();
                }));
  }

  private static String keyBefore(String key, List<Row> rows, String afterKey) {
    return rows.stream()
        .map(Row::key)
        .takeWhile(each -> !each.equals(key))
        .reduce(afterKey, (first, second) -> second);
  }
}
