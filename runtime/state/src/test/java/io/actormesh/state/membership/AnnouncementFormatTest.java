package io.actormesh.state.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.MeshProtection;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnnouncementFormatTest {

  @Test
  void formatOneIsStable() {
    String text = "1\n[::1]:7355#fffffffffffffffe\nshop\nRUNNING\n17\naudit (shop.Audit)\ncart";
    Announcement announcement =
        new Announcement(
            new NodeId("[::1]:7355", -2),
            "shop",
            Announcement.Stage.RUNNING,
            true,
            Set.of("cart", "audit (shop.Audit)"),
            17,
            MeshProtection.NONE);

    assertThat(AnnouncementFormat.format(announcement)).isEqualTo(text);
    assertThat(AnnouncementFormat.parse(text, true)).contains(announcement);
  }

  @Test
  void protectionIsAnAdditionalLineWithItsOwnVersion() {
    String text =
        "1\na:1#1\nshop\nSTOPPED\n3\ncart\n$protection 1 remote=true authorities=0a,1b system= schema=my shop";
    var protection = new MeshProtection(true, Set.of("1b", "0a"), "", "my shop");
    var announcement =
        new Announcement(
            new NodeId("a:1", 1),
            "shop",
            Announcement.Stage.STOPPED,
            false,
            Set.of("cart"),
            3,
            protection);

    assertThat(AnnouncementFormat.format(announcement)).isEqualTo(text);
    assertThat(AnnouncementFormat.parse(text, false)).contains(announcement);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2\na:1#1\nshop\nRUNNING\n1",
        "1\na:1\nshop\nRUNNING\n1",
        "1\na:1#1\nshop\nASLEEP\n1",
        "1\na:1#1\nshop\nRUNNING\nx",
        "1\na:1#1\nshop"
      })
  void otherTextIsNoAnnouncement(String text) {
    assertThat(AnnouncementFormat.parse(text, false)).isEmpty();
  }
}
