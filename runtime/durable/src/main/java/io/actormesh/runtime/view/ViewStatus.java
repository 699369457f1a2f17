package io.actormesh.runtime.view;

/** The status of one version of a {@link View}. Only a ready version answers queries. */
public enum ViewStatus {
  /** No host of the source has declared the version yet, or an operator has retired it. */
  ABSENT,
  /**
   * Earlier events are still being applied, or a host of the source does not declare the version.
   *
   * <p>Parked keys count as pending only while a replaced version answers queries. Otherwise, the
   * version becomes ready, and their rows are missing or stale.
   */
  BUILDING,
  /**
   * The table has been built and follows new events.
   *
   * <p>The column {@code built} of its row in {@code actormesh_view} is set.
   */
  READY,
  /** The version is not built, because some keys of the source have deleted their first events. */
  REFUSED
}
