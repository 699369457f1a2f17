package io.actormesh.manual;

import io.actormesh.runtime.node.MeshNode;
import org.apache.pekko.NotUsed;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Source;

/** The journal query of docs/how-to/entities.md#queries-and-projections. */
final class StatefulServicesSnippets {

  private StatefulServicesSnippets() {}

  static Source<EventEnvelope, NotUsed> eventsByTag(MeshNode node) {
    return PersistenceQuery.get(node.system())
        .getReadJournalFor(JdbcReadJournal.class, JdbcReadJournal.Identifier())
        .eventsByTag("carts", Offset.noOffset());
  }
}
