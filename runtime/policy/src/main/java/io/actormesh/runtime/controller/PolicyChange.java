package io.actormesh.runtime.controller;

import java.time.Duration;

/**
 * A request to change a policy.
 *
 * @param name the name of the service, or {@code default}
 * @param text the new settings as JSON or HOCON; if empty, only the configuration files apply
 * @param patches whether the settings are merged into the existing ones instead of replacing them,
 *     so that concurrent changes are all preserved; a {@code null} value deletes the key
 * @param expectedRevision the revision that the change is based on; {@link #ANY} accepts any
 *     revision, and 0 requires that the policy does not exist yet
 * @param author the author, which is recorded in the revision history
 * @param patience the maximum time to wait for all nodes to apply the change, at most 1 minute
 */
public record PolicyChange(
    String name,
    String text,
    boolean patches,
    long expectedRevision,
    String author,
    Duration patience) {

  /** The {@code expectedRevision} that matches any current revision. */
  public static final long ANY = -1;

  PolicyChange withText(String newText) {
    return new PolicyChange(name, newText, patches, expectedRevision, author, patience);
  }
}
