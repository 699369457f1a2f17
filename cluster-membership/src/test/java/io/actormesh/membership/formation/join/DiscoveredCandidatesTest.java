package io.actormesh.membership.formation.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.formation.rule.FormationCandidates;
import io.actormesh.membership.formation.settings.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DiscoveredCandidatesTest {

  private static final HostPort FIRST = new HostPort("10.0.0.1", 7627);
  private static final HostPort SECOND = new HostPort("10.0.0.2", 7627);

  private final DiscoveredCandidates discovered =
      new DiscoveredCandidates(2, Duration.ofSeconds(5), Duration.ofSeconds(5));

  @Test
  void listIsCompleteWhenEnoughNodesRespondAndTheLookupIsStable() {
    discovered.onLookup(List.of(FIRST, SECOND), 0);
    discovered.onReply(SECOND, unjoined(SECOND));
    assertThat(at(9_000).complete()).isFalse();
    assertThat(at(9_000).unresolved()).containsExactly("10.0.0.1:7627");

    discovered.onReply(FIRST, unjoined(FIRST));
    discovered.onLookup(List.of(FIRST, SECOND), 4_000);

    assertThat(at(4_999).complete()).isFalse();
    assertThat(at(5_000).complete()).isTrue();
    assertThat(at(5_000).nodes()).containsExactly("10.0.0.1:7355", "10.0.0.2:7355");
  }

  @Test
  void failedLookupSuspendsDecisionsAndRestartsTheMargin() {
    discovered.onLookup(List.of(FIRST, SECOND), 0);
    discovered.onLookup(null, 6_000);
    assertThat(discovered.candidates(6_000)).isEmpty();

    discovered.onLookup(List.of(FIRST, SECOND), 7_000);
    discovered.onReply(FIRST, unjoined(FIRST));
    discovered.onReply(SECOND, unjoined(SECOND));

    assertThat(at(11_000).complete()).isFalse();
  }

  @Test
  void nodeThatStopsRespondingOrLeavesTheLookupIsNoCandidate() {
    discovered.onLookup(List.of(FIRST, SECOND), 0);
    discovered.onReply(FIRST, unjoined(FIRST));
    discovered.onReply(FIRST, null);
    discovered.onLookup(List.of(FIRST), 1_000);
    discovered.onReply(SECOND, unjoined(SECOND));

    assertThat(at(9_000).nodes()).isEmpty();
  }

  @Test
  void onlyMembersWithTheSameSystemNameShowThatAMeshExists() {
    String node = "pekko://actormesh@10.0.0.1:7355";
    discovered.onLookup(List.of(FIRST), 0);
    discovered.onReply(
        FIRST, new ContactReply(node, List.of(new ContactReply.SeedNode(node, 1, "Up", Set.of()))));

    assertThat(discovered.reportsMesh("actormesh")).isTrue();
    assertThat(discovered.reportsMesh("shop")).isFalse();
  }

  @Test
  void replyHasTheFormatOfClusterBootstrap() throws Exception {
    String json =
        """
        {"selfNode":"pekko://a@h:1","seedNodes":[{"node":"pekko://a@h:1","nodeUid":-7,\
        "status":"Up","roles":["dc-default"]}]}""";

    ContactReply reply = ContactPoints.JSON.readValue(json, ContactReply.class);

    assertThat(ContactPoints.JSON.writeValueAsString(reply)).isEqualTo(json);
  }

  private FormationCandidates at(long millis) {
    return discovered.candidates(millis).orElseThrow();
  }

  private static ContactReply unjoined(HostPort contact) {
    return new ContactReply("pekko://actormesh@" + contact.host() + ":7355", List.of());
  }
}
