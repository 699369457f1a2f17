package io.actormesh.runtime.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Collects the differences between a stored value and the current types while it is decoded. */
public final class Drift {
  private final Set<String> missingFields = new TreeSet<>();
  private final Set<String> ignoredFields = new TreeSet<>();

  /** Returns the instance that is attached to the root of a parser's input, if any. */
  static @Nullable Drift of(JsonParser in) {
    JsonStreamContext context = in.getParsingContext();
    while (context.getParent() != null) {
      context = context.getParent();
    }
    return context.getCurrentValue() instanceof Drift drift ? drift : null;
  }

  void onMissingField(String field) {
    missingFields.add(field);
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
