package io.actormesh.durable.upgrades;

/** The releases whose data {@link ReleasedWorkWriter} has recorded, from oldest to newest. */
enum RecordedRelease {
  PREVIEW_3("ad6db57e"),
  PREVIEW_4("de42a1c3"),
  PREVIEW_5("10c997d0"),
  PREVIEW_6("eac72bf0"),
  PREVIEW_7("73f62d39");

  final String commit;

  RecordedRelease(String commit) {
    this.commit = commit;
  }

  boolean isAtLeast(RecordedRelease other) {
    return compareTo(other) >= 0;
  }

  String dumpName(String database) {
    return "work-" + commit + "-" + database + ".sql";
  }
}
