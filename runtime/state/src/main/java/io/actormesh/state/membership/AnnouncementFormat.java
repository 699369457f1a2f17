package io.actormesh.state.membership;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.database.Announcement;
import io.actormesh.membership.database.MeshProtection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of an {@link Announcement}. Its lines are the format version, the process, the mesh, the
 * stage, the renewal, and then the services.
 *
 * <p>A protected mesh adds a line that starts with {@code $protection} and its own version. No
 * service has such a name, so a reader that takes the line for a service is unaffected.
 */
final class AnnouncementFormat {

  static final String VERSION = "1";

  private static final int HEADER_LINES = 5;

  private static final String PROTECTION = "$protection 1";

  private static final Pattern PROTECTION_LINE =
      Pattern.compile(
          Pattern.quote(PROTECTION)
              + " remote=(true|false) authorities=(\\S*) system=(.*?) schema=(.*)");

  private AnnouncementFormat() {}

  static String format(Announcement announcement) {
    return Stream.concat(
            Stream.of(
                VERSION,
                announcement.process().toString(),
                announcement.mesh(),
                announcement.stage().name(),
                Long.toString(announcement.renewal())),
            Stream.concat(
                announcement.services().stream().sorted(), format(announcement.protection())))
        .collect(Collectors.joining("\n"));
  }

  private static Stream<String> format(MeshProtection protection) {
    return protection.isOpen()
        ? Stream.empty()
        : Stream.of(
            PROTECTION
                + (" remote=" + protection.remote())
                + (" authorities=" + String.join(",", new TreeSet<>(protection.authorities())))
                + (" system=" + protection.system() + " schema=" + protection.schema()));
  }

  private static MeshProtection protection(List<String> lines) {
    Matcher line = PROTECTION_LINE.matcher(lines.get(lines.size() - 1));
    if (!line.matches()) {
      return MeshProtection.NONE;
    }
    return new MeshProtection(
        Boolean.parseBoolean(line.group(1)),
        line.group(2).isEmpty() ? Set.of() : Set.of(line.group(2).split(",", -1)),
        line.group(3),
        line.group(4));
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
      Set<String> services =
          lines.stream()
              .skip(HEADER_LINES)
              .filter(line -> !line.startsWith("$"))
              .collect(Collectors.toSet());
      MeshProtection protection = protection(lines);
      return NodeId.parse(lines.get(1))
          .map(
              process ->
                  new Announcement(
                      process, lines.get(2), stage, arbiter, services, renewal, protection));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
