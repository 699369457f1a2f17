package io.actormesh.membership.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.actormesh.membership.EntryConfirmation;
import io.actormesh.membership.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EntryAcksTest {

  private static final NodeId SELF = new NodeId("127.0.0.1:1", 1);
  private static final NodeId A = new NodeId("127.0.0.1:2", 1);
  private static final NodeId B = new NodeId("127.0.0.1:3", 1);

  private final EntryAcks acks = new EntryAcks(Duration.ofMillis(300));
  private final PendingConfirmations confirmations =
      new PendingConfirmations(SELF, acks, Runnable::run);

  @Test
  void changeIsConfirmedWhenAllReachablePeersAcknowledge() {
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    CompletableFuture<EntryConfirmation> confirmed = await(2);
    acknowledge(A, 2);
    acknowledge(B, 1);
    assertThat(confirmed).isNotDone();
    acknowledge(B, 3);
    assertThat(confirmed).isCompletedWithValue(new EntryConfirmation(Set.of(SELF, A, B), Set.of()));
  }

  @Test
  void stopsWaitingForPeerThatBecomesUnreachable() {
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    CompletableFuture<EntryConfirmation> confirmed = await(2);
    acknowledge(A, 2);
    acks.setMembers(Set.of(A, B), Set.of(A));
    completeConfirmed();
    assertThat(confirmed).isCompletedWithValue(new EntryConfirmation(Set.of(SELF, A), Set.of()));
  }

  @Test
  void waitsForPeerThatJoinsWhileChangeIsPending() {
    acks.setMembers(Set.of(A), Set.of(A));
    CompletableFuture<EntryConfirmation> confirmed = await(2);
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    acknowledge(A, 2);
    assertThat(confirmed).isNotDone();
    acknowledge(B, 2);
    assertThat(confirmed).isCompleted();
  }

  @Test
  void unresponsivePeersAreReportedOnTimeoutAndRemainUnacknowledged() {
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    CompletableFuture<EntryConfirmation> confirmed = await(2);
    acknowledge(A, 2);
    confirmations.onTimeout(2);
    assertThat(confirmed).isCompletedWithValue(new EntryConfirmation(Set.of(SELF, A), Set.of(B)));
    assertThat(acks.unacknowledged(2)).containsExactly(B);
  }

  @Test
  void resendsWithExponentialBackoff() {
    acks.setMembers(Set.of(A), Set.of(A));
    List<Integer> sendTimes =
        IntStream.range(0, 300)
            .filter(tenth -> !acks.due(2, Instant.EPOCH.plusMillis(tenth * 100L)).isEmpty())
            .boxed()
            .toList();
    assertThat(sendTimes).containsExactly(0, 3, 9, 21, 45, 93, 141, 189, 237, 285);
  }

  @Test
  void sendsImmediatelyAfterChangeOrPeerRecovery() {
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    assertThat(acks.due(2, Instant.EPOCH)).containsOnlyKeys(A, B);
    assertThat(acks.due(2, Instant.EPOCH)).isEmpty();
    assertThat(acks.due(3, Instant.EPOCH)).containsOnlyKeys(A, B);
    acks.setMembers(Set.of(A, B), Set.of(A));
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    assertThat(acks.due(3, Instant.EPOCH)).containsOnlyKeys(B);
  }

  @Test
  void basesDeltaOnRevisionThatIsStillInFlight() {
    acks.setMembers(Set.of(A), Set.of(A));

    assertThat(acks.due(1, Instant.EPOCH)).containsEntry(A, Delivery.FULL_ENTRY);
    assertThat(acks.due(2, Instant.EPOCH)).containsEntry(A, 1L);
    assertThat(acks.due(2, Instant.EPOCH.plusSeconds(1))).containsEntry(A, Delivery.FULL_ENTRY);
  }

  @Test
  void combinesChangesForPeerThatHasFallenBehind() {
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    for (int revision = 1; revision <= 20; revision++) {
      assertThat(acks.due(revision, Instant.EPOCH)).hasSize(revision <= 3 ? 2 : 1).containsKey(B);
      acknowledge(B, revision);
    }

    acknowledge(A, 3);

    assertThat(acks.due(20, Instant.EPOCH)).containsExactly(entry(A, 3L));
  }

  @Test
  void waitsForTwoRoundTripsBeforeResendingEvenToNewPeer() {
    acks.setMembers(Set.of(A), Set.of(A));
    assertThat(acks.due(1, Instant.EPOCH)).containsOnlyKeys(A);
    Instant acknowledged = Instant.EPOCH.plusSeconds(4);
    acks.onAck(A, 1, acknowledged);
    acks.setMembers(Set.of(A, B), Set.of(A, B));

    assertThat(acks.due(2, acknowledged)).containsOnlyKeys(A, B);
    assertThat(acks.due(2, acknowledged.plusSeconds(7))).isEmpty();
    assertThat(acks.due(2, acknowledged.plusSeconds(8))).containsOnlyKeys(A, B);
  }

  @Test
  void pausedPeerDoesNotDelayResendsToNewPeer() {
    NodeId joiner = new NodeId("127.0.0.1:4", 1);
    acks.setMembers(Set.of(A, B), Set.of(A, B));
    assertThat(acks.due(1, Instant.EPOCH)).containsOnlyKeys(A, B);
    Instant resumed = Instant.EPOCH.plusSeconds(10);
    acks.onAck(A, 1, Instant.EPOCH);
    acks.onAck(B, 1, resumed);
    acks.setMembers(Set.of(A, B, joiner), Set.of(A, B, joiner));

    assertThat(acks.due(1, resumed)).containsOnlyKeys(joiner);
    assertThat(acks.due(1, resumed.plusMillis(300))).containsOnlyKeys(joiner);
  }

  @Test
  void sendsFullEntryToPeerThatHasRevisionFromAnotherSource() {
    acks.setMembers(Set.of(A), Set.of(A));
    assertThat(acks.due(3, Instant.EPOCH)).containsOnlyKeys(A);
    acknowledge(A, 4);

    assertThat(acks.due(5, Instant.EPOCH)).containsExactly(entry(A, Delivery.FULL_ENTRY));
  }

  @Test
  void nodeWithoutPeersConfirmsImmediately() {
    CompletableFuture<EntryConfirmation> confirmed = await(1);
    completeConfirmed();
    assertThat(confirmed).isCompletedWithValue(new EntryConfirmation(Set.of(SELF), Set.of()));
  }

  private CompletableFuture<EntryConfirmation> await(long revision) {
    CompletableFuture<EntryConfirmation> confirmed = new CompletableFuture<>();
    confirmations.await(new PendingChange(revision, Instant.EPOCH, confirmed));
    return confirmed;
  }

  private void acknowledge(NodeId peer, long revision) {
    acks.onAck(peer, revision, Instant.EPOCH);
    completeConfirmed();
  }

  private void completeConfirmed() {
    confirmations.completeConfirmed(Instant.EPOCH);
  }
}
