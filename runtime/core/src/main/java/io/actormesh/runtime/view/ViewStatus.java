package io.actormesh.runtime.view;

/** The status of one version of a {@link View}. It is the same on all nodes. */
public enum ViewStatus {
  /** The table does not contain all earlier events yet, and does not answer queries. */
  BUILDING,
  /** The table has been built, follows new events and answers queries. */
  READY,
  /** An operator has retired the version. It is no longer updated and does not answer queries. */
  RETIRED
}
