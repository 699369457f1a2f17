package io.actormesh.state;

import com.typesafe.config.Config;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.jdbc.snapshot.JdbcSnapshotStore;
import scala.Option;
import scala.concurrent.Future;
import scala.runtime.BoxedUnit;

/**
 * The JDBC plugin's snapshot store behind a {@link DatabaseBreaker}. Pekko's own breaker would take
 * a snapshot that cannot be read for a database that is away.
 */
public final class SnapshotPlugin extends JdbcSnapshotStore {

  private final DatabaseBreaker breaker = new DatabaseBreaker(context().system().scheduler());

  /** Called by Pekko with the plugin's section of the configuration. */
  public SnapshotPlugin(Config section) {
    super(section);
  }

  @Override
  public Future<Option<SelectedSnapshot>> loadAsync(String id, SnapshotSelectionCriteria criteria) {
    return breaker.run(() -> super.loadAsync(id, criteria));
  }

  @Override
  public Future<BoxedUnit> saveAsync(SnapshotMetadata metadata, Object snapshot) {
    return breaker.run(() -> super.saveAsync(metadata, snapshot));
  }
}
