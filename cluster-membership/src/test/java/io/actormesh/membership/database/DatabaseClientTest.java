package io.actormesh.membership.database;

import static io.actormesh.membership.database.Announcement.Stage.RUNNING;
import static io.actormesh.membership.database.Announcement.Stage.STOPPED;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement.Stage;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the timer that renews an announcement, in virtual time. */
class DatabaseClientTest {

  private static final NodeId SELF = new NodeId("10.0.0.1:7355", 1);
  private static final Duration INTERVAL =
      Duration.ofMillis(AnnouncementStore.RENEWAL_INTERVAL_MILLIS);

  private static final class RecordingStore implements AnnouncementStore {
    final List<Stage> written = new ArrayList<>();
    boolean connected;
    boolean unavailable;

    @Override
    public Reply exchange(@Nullable Announcement own, boolean reads) {
      connected = !unavailable;
      if (unavailable) {
        throw new IllegalStateException("The database is unavailable");
      }
      if (own != null) {
        written.add(own.stage());
      }
      return new Reply(null, own != null, List.of());
    }

    @Override
    public void close() {
      connected = false;
    }
  }

  private final VirtualTime time = new VirtualTime();
  private final RecordingStore store = new RecordingStore();

  /** Starts the client of a member. Its timer also fires after the executor's shutdown. */
  private DatabaseClient start() {
    ExecutorService thread =
        new ScheduledThreadPoolExecutor(0) {
          @Override
          public void execute(Runnable task) {
            time.schedule(Duration.ZERO, task);
          }
        };
    MembershipView view =
        MembershipView.empty(SELF)
            .with(new Member(SELF, MemberStatus.UP, true, Instant.EPOCH, "", Set.of()));
    DatabaseUse use = new DatabaseUse(store, "db", "shop", true, Set.of("cart"), Set.of("cart"));
    DatabaseClient client =
        new DatabaseClient(SELF, use, () -> false, () -> false, () -> view, thread);
    time.scheduleWithFixedDelay(Duration.ZERO, INTERVAL, client::onTimer);
    time.advance(Duration.ZERO);
    return client;
  }

  @Test
  void timerRenewsTheAnnouncementAndSurvivesAnOutage() {
    DatabaseClient client = start();
    time.advance(INTERVAL.multipliedBy(2));
    assertThat(store.written).containsExactly(RUNNING, RUNNING, RUNNING);

    store.unavailable = true;
    time.advance(INTERVAL);
    assertThat(client.report().orElseThrow().connected()).isFalse();

    store.unavailable = false;
    time.advance(INTERVAL);
    assertThat(client.report().orElseThrow().connected()).isTrue();
    assertThat(store.written).hasSize(4);
  }

  @Test
  void timerThatFiresAfterTheWithdrawalNeitherRenewsNorReconnects() {
    CompletionStage<Void> closed = start().close();
    time.advance(INTERVAL);

    assertThat(closed).isCompleted();
    assertThat(store.written).containsExactly(RUNNING, STOPPED);
    assertThat(store.connected).isFalse();
  }
}
