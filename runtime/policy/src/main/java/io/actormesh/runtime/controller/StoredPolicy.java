package io.actormesh.runtime.controller;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A policy with its recent revisions, as the mesh stores it.
 *
 * @param name the name of the service, or {@code default}
 * @param revisions the revisions, newest first; never empty
 * @param more the unknown fields added by later releases, by name, which this release preserves
 *     unchanged
 */
public record StoredPolicy(
    String name,
    List<PolicyRevision> revisions,
    @JsonAnySetter @JsonAnyGetter Map<String, Object> more) {

  /**
   * The maximum number of revisions in the history. The history is sent with every change, so its
   * size is also limited to {@link #MAX_CHARACTERS}.
   */
  static final int MAX_REVISIONS = 20;

  static final int MAX_CHARACTERS = 48 * 1024;

  private static final int TEXT_HASH_RANGE = 4096;

  @JsonCreator
  public StoredPolicy {
    revisions = List.copyOf(revisions);
    if (revisions.isEmpty()) {
      throw new IllegalArgumentException("revisions: empty (expected: at least 1)");
    }
    more = copyFields(more);
  }

  /** Creates a policy without fields from later releases. */
  public StoredPolicy(String name, List<PolicyRevision> revisions) {
    this(name, revisions, Map.of());
  }

  /**
   * Returns an unmodifiable copy of the fields. {@code Map.copyOf} cannot be used because values
   * may be null.
   */
  static Map<String, Object> copyFields(@Nullable Map<String, Object> more) {
    return more == null || more.isEmpty()
        ? Map.of()
        : Collections.unmodifiableMap(new LinkedHashMap<>(more));
  }

  /** Returns the current revision. */
  public PolicyRevision current() {
    return requireNonNull(revisions.get(0), name);
  }

  /**
   * Returns a sort key that is higher for later revisions. Both sides of a network partition can
   * create a revision with the same number, so a hash of the text breaks the tie identically on all
   * nodes.
   */
  long order() {
    return current().revision() * TEXT_HASH_RANGE
        + Math.floorMod(current().text().hashCode(), TEXT_HASH_RANGE);
  }

  /** Returns the revision with the given number, if it is still in the history. */
  public Optional<PolicyRevision> revision(long number) {
    return revisions.stream().filter(each -> each.revision() == number).findFirst();
  }

  /**
   * Returns a copy with {@code next} as the current revision. Its number must be higher than that
   * of all existing revisions.
   */
  StoredPolicy withRevision(PolicyRevision next) {
    List<PolicyRevision> kept = new ArrayList<>();
    kept.add(next);
    int characters = next.text().length();
    for (PolicyRevision old : revisions) {
      characters += old.text().length();
      if (kept.size() == MAX_REVISIONS || characters > MAX_CHARACTERS) {
        break;
      }
      kept.add(old);
    }
    return new StoredPolicy(name, kept, more);
  }
}
