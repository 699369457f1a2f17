package io.actormesh.runtime.codec.value;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import io.actormesh.runtime.codec.FieldProblem;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the differences between a stored value and the current types while it is decoded, and
 * decides whether the result would misrepresent the value. An instance serves one value.
 */
public final class Drift {
  /** A field of the stored value that its object's current type lacks. */
  private record Skipped(String type, String field) {}

  private final Set<String> missingFields = new TreeSet<>();
  private final Set<String> ignoredFields = new TreeSet<>();
  private final boolean allowsUnknownFields;
  private @Nullable Skipped skipped;
  private @Nullable Skipped dropped;

  /** A field that got its default, although a skipped field may hold its value. */
  private @Nullable String defaulted;

  /** Creates an instance that rejects a value which has an unknown field with content. */
  public Drift() {
    this(false);
  }

  private Drift(boolean allowsUnknownFields) {
    this.allowsUnknownFields = allowsUnknownFields;
  }

  /**
   * Returns an instance for a reader that keeps unknown fields, or that needs only the fields that
   * it knows. It still rejects a value that also lacks a field, because that suggests a rename.
   */
  public static Drift allowingUnknownFields() {
    return new Drift(true);
  }

  /** Returns the instance that is attached to the root of a parser's input, if any. */
  public static @Nullable Drift of(JsonParser in) {
    JsonStreamContext context = in.getParsingContext();
    while (context.getParent() != null) {
      context = context.getParent();
    }
    return context.getCurrentValue() instanceof Drift drift ? drift : null;
  }

  void onMissingField(String field) {
    missingFields.add(field);
    defaulted = field;
  }

  /** Records a field for which the stored format does not show whether it was null or missing. */
  void onPossiblyMissingField(String field) {
    defaulted = field;
  }

  /**
   * Records an unknown field that is not null.
   *
   * @param dispensable whether the field is unset, or its type ignores unknown fields
   */
  public void onSkippedValue(String type, String field, boolean dispensable) {
    skipped = new Skipped(type, FieldProblem.sanitize(field));
    if (!dispensable && !allowsUnknownFields) {
      dropped = skipped;
    }
  }

  /** Returns the problem and its fix if the decoded object must not be used. */
  public Optional<String> findLoss() {
    Skipped lost = dropped != null || defaulted == null ? dropped : skipped;
    if (lost == null) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "the stored value has the field '%2$s', which %1$s lacks in this release%3$s. If the"
                + " field was renamed, annotate the new one with @FormerName(\"%2$s\"). If a newer"
                + " release has added it, deploy that release. To drop its values, annotate %1$s"
                + " with @JsonIgnoreProperties(\"%2$s\")",
            lost.type(),
            lost.field(),
            defaulted == null ? "" : ", and has no value for " + defaulted));
  }

  void onUnknownField(String description) {
    ignoredFields.add(description);
  }

  /** Returns the fields that the writer's types did not have, in the form {@code Cart.total}. */
  public List<String> missingFields() {
    return List.copyOf(missingFields);
  }

  /** Returns whether the writer's types had fields that the current ones lack. */
  public boolean hasUnknownFields() {
    return !ignoredFields.isEmpty();
  }

  /** Returns a description of each such field, in the form {@code the field 'note' of Line}. */
  public List<String> ignoredFields() {
    return List.copyOf(ignoredFields);
  }
}
