package io.actormesh.state;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of an {@link Announcement}. Its lines are the format version, the process, the mesh, the
 * stage, the renewal, and then the services.
 */
final class AnnouncementFormat {

  static final String VERSION = "1";

  private static final int HEADER_LINES = 5;

  private AnnouncementFormat() {}

  static String format(Announcement announcement) {
    return Stream.concat(
            Stream.of(
                VERSION,
                announcement.process().toString(),
                announcement.mesh(),
                announcement.stage().name(),
                Long.toString(announcement.renewal())),
            announcement.services().stream().sorted())
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns the announcement, or empty if the text has another format, as a later release's may.
   */
  static Optional<Announcement> parse(String text, boolean arbiter) {
    List<String> lines = text.lines().toList();
    if (lines.size() < HEADER_LINES || !lines.get(0).equals(VERSION)) {
      return Optional.empty();
    }
    try {
      Announcement.Stage stage = Announcement.Stage.valueOf(lines.get(3));
      long renewal = Long.parseLong(lines.get(4));
      Set<String> services = Set.copyOf(lines.subList(HEADER_LINES, lines.size()));
      return NodeId.parse(lines.get(1))
          .map(
              process ->
                  new Announcement(process, lines.get(2), stage, arbiter, services, renewal));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
