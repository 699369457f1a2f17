package io.actormesh.durable.upgrades;

import java.time.Instant;

/** The releases whose data {@link ReleasedWorkWriter} has recorded, from oldest to newest. */
enum RecordedRelease {
  PREVIEW_3("ad6db57e"),
  PREVIEW_4("de42a1c3"),
  PREVIEW_5("10c997d0"),
  PREVIEW_6("eac72bf0"),
  PREVIEW_7("73f62d39"),
  VERSION_0_1("ec38aca12"),
  JOB_QUEUES("da9ce0aca");

  /** The time at which the recorded delays and expiries end. A test advances its clock to it. */
  static final Instant DUE = Instant.parse("2090-01-01T00:00:00Z");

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
