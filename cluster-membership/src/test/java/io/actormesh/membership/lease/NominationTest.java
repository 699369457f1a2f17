package io.actormesh.membership.lease;

import static io.actormesh.membership.quorum.Members.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.Nomination.Candidate;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NominationTest {

  /**
   * Selects among members 1 to 5, of which 1 is the oldest.
   *
   * @param links the bad links, as {@code 1-2} if broken or {@code 1~2} if only late
   * @param traits the joining ({@code j}), silent ({@code s}) or troubled ({@code t}) members
   */
  @ParameterizedTest
  @CsvSource({
    "1-2 1-3 1-4, '', 1",
    "1~2 1~3, '', ''",
    "1-2, '', 2",
    "1-2 1~3, '', 1",
    "1-2, t1, 1",
    "1-2, s1 t2, 1",
    "1-2, j1 s2, 1",
    "1-3 1-4 1-5 2-3 2-4 2-5, '', 2 1",
    "1-3 1-4 2-3 2-4, s1 s2, 2 1",
    // Joining members cannot outvote the member that they do not reach.
    "1-4 1-5, j4 j5, 5 4",
    // A dead member does not take a joining one with it.
    "1-2 1-3 1-4 1-5, j5, 1",
    "1-2 3-4, '', 4 2",
  })
  void selectsTheFewestMembersThatLeaveNoBrokenLink(String links, String traits, String expected) {
    Nomination nomination = new Nomination();
    for (int n = 1; n <= 5; n++) {
      int troubles = traits.contains("t" + n) ? 4 : 1;
      nomination.add(
          new Candidate(
              id("" + n), traits.contains("j" + n), traits.contains("s" + n), troubles, n));
    }
    for (String link : links.split(" ", -1)) {
      List<NodeId> subject = List.of(id(link.substring(2)));
      nomination.report(
          id(link.substring(0, 1)), subject, link.contains("-") ? subject : List.of());
    }

    String selected =
        nomination.select().stream()
            .map(node -> node.address().substring(node.address().indexOf(':') + 1))
            .collect(Collectors.joining(" "));

    assertThat(selected).isEqualTo(expected);
  }
}
