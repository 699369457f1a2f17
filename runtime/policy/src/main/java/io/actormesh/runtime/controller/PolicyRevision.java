package io.actormesh.runtime.controller;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.Map;

/**
 * A revision of a policy.
 *
 * @param revision the revision number, starting at 1
 * @param text the settings as JSON, with the structure of {@code actormesh.services.<name>}; if
 *     empty, only the configuration files apply
 * @param author the author of the change
 * @param atMillis the time of the change in milliseconds since the epoch, according to the writing
 *     node's clock
 * @param more the unknown fields added by later releases, by name, which this release preserves
 *     unchanged
 */
public record PolicyRevision(
    long revision,
    String text,
    String author,
    long atMillis,
    @JsonAnySetter @JsonAnyGetter Map<String, Object> more) {

  @JsonCreator
  public PolicyRevision {
    more = StoredPolicy.copyFields(more);
  }

  /** Creates a revision without fields from later releases. */
  public PolicyRevision(long revision, String text, String author, long atMillis) {
    this(revision, text, author, atMillis, Map.of());
  }
}
