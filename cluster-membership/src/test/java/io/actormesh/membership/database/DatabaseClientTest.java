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

/** Tests the renewal of an announcement and the checks of a founder, in virtual time. */
class DatabaseClientTest {

  private static final NodeId SELF = new NodeId("10.0.0.1:7355", 1);
  private static final MembershipView JOINED =
      MembershipView.empty(SELF)
          .with(new Member(SELF, MemberStatus.UP, true, Instant.EPOCH, "", Set.of()));
  private static final Duration INTERVAL =
      Duration.ofMillis(AnnouncementStore.RENEWAL_INTERVAL_MILLIS);

  private static final class RecordingStore implements AnnouncementStore {
    final List<Stage> written = new ArrayList<>();
    List<Entry> others = List.of();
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
      return new Reply(null, own != null, reads ? others : List.of());
    }

    @Override
    public String releaseStatement(boolean arbiter) {
      return "DELETE";
    }

    @Override
    public void close() {
      connected = false;
    }
  }

  private final VirtualTime time = new VirtualTime();
  private final RecordingStore store = new RecordingStore();
  private MembershipView view = JOINED;

  /** Starts a client, whose timer also fires after the executor's shutdown. */
  private DatabaseClient start(boolean arbiter) {
    ExecutorService thread =
        new ScheduledThreadPoolExecutor(0) {
          @Override
          public void execute(Runnable task) {
            time.schedule(Duration.ZERO, task);
          }
        };
    DatabaseUse use =
        new DatabaseUse(
            store, "db", "shop", arbiter, Set.of("cart"), Set.of("cart"), false, Set::of);
    DatabaseClient client =
        new DatabaseClient(SELF, use, () -> false, () -> false, () -> view, thread);
    time.scheduleWithFixedDelay(Duration.ZERO, INTERVAL, client::onTimer);
    time.advance(Duration.ZERO);
    return client;
  }

  @Test
  void timerRenewsTheAnnouncementAndSurvivesAnOutage() {
    DatabaseClient client = start(true);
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
    CompletionStage<Void> closed = start(true).close();
    time.advance(INTERVAL);

    assertThat(closed).isCompleted();
    assertThat(store.written).containsExactly(RUNNING, STOPPED);
    assertThat(store.connected).isFalse();
  }

  @Test
  void founderStopsIfAnotherMeshAnnouncesItselfBeforeTheFounderRuns() {
    DatabaseClient client = formMesh();

    announceOtherMesh(1);
    client.setVerified(true);
    time.advance(Duration.ZERO);
    announceOtherMesh(2);
    time.advance(INTERVAL);

    assertThat(client.whenRejected().toCompletableFuture().getNow(null))
        .hasMessageContaining("the mesh 'laptop'");
  }

  @Test
  void rejectedNodeOnlyWithdrawsItsAnnouncement() {
    DatabaseClient client = start(true);

    client.revoke();
    time.advance(INTERVAL.multipliedBy(2));
    var unused = client.close();
    time.advance(INTERVAL);

    assertThat(store.written).containsExactly(RUNNING, STOPPED);
  }

  @Test
  void meshThatHasFormedDuringAnOutageIsCheckedOnlyWhenNoOtherMeshRemains() {
    view = MembershipView.empty(SELF);
    store.unavailable = true;
    DatabaseClient client = start(false);
    var unused = client.mayForm();
    time.advance(Duration.ZERO);
    view = JOINED;
    store.unavailable = false;
    time.advance(INTERVAL);
    assertThat(client.whenChecked()).isNotDone();

    announceOtherMesh(1);
    client.setVerified(true);
    time.advance(INTERVAL);
    assertThat(client.whenChecked()).isNotDone();

    store.others = List.of();
    time.advance(INTERVAL);
    assertThat(client.whenChecked()).isCompleted();
  }

  @Test
  void meshThatHasAnnouncedItselfFirstKeepsRunning() {
    DatabaseClient client = formMesh();
    client.setVerified(true);
    time.advance(Duration.ZERO);

    for (int renewal = 1; renewal <= 3; renewal++) {
      announceOtherMesh(renewal);
      time.advance(INTERVAL);
    }

    assertThat(client.whenRejected()).isNotDone();
    assertThat(store.written).endsWith(RUNNING);
  }

  @Test
  void processWithoutTheSecretWritesNothingAndFormsNoMesh() {
    var protection = new MeshProtection(true, Set.of("a1"), "", "");
    var stopped =
        new Announcement(
            new NodeId("10.0.0.2:7355", 2), "shop", STOPPED, true, Set.of("cart"), 9, protection);
    store.others = List.of(new AnnouncementStore.Entry(stopped, true, 0));
    view = MembershipView.empty(SELF);
    DatabaseClient client = start(true);

    var unused = client.mayForm();
    time.advance(INTERVAL.multipliedBy(3));

    assertThat(client.mayForm()).isInstanceOf(FoundingRule.Decision.Refuse.class);
    assertThat(client.whenRejected()).isCompleted();
    assertThat(store.written).isEmpty();
  }

  private DatabaseClient formMesh() {
    view = MembershipView.empty(SELF);
    DatabaseClient client = start(false);
    assertThat(client.mayForm()).isEqualTo(FoundingRule.CHECKING);
    time.advance(Duration.ZERO);
    assertThat(client.mayForm()).isEqualTo(FoundingRule.PROCEED);
    view = JOINED;
    return client;
  }

  private void announceOtherMesh(long renewal) {
    NodeId process = new NodeId("10.0.0.2:7355", 2);
    var announcement =
        new Announcement(
            process, "laptop", RUNNING, false, Set.of("cart"), renewal, MeshProtection.NONE);
    store.others = List.of(new AnnouncementStore.Entry(announcement, false, 0));
  }
}
