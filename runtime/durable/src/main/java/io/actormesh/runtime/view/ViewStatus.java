package io.actormesh.runtime.view;

/** The status of one version of a {@link View}. Only a ready version answers queries. */
public enum ViewStatus {
  /** No host of the source has declared the version yet, or an operator has retired it. */
  ABSENT,
  /**
   * Earlier events are still being applied, or a host of the source does not declare the version.
   */
  BUILDING,
  /** The table has been built and follows new events. */
  READY,
  /** The version is not built, because some keys of the source have deleted their first events. */
  REFUSED
}
