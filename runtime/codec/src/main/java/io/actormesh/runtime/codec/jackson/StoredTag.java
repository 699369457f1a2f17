package io.actormesh.runtime.codec.jackson;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.dataformat.cbor.CBORParser;
import io.actormesh.runtime.codec.value.JacksonFormat;
import io.actormesh.runtime.contract.Shape;
import io.actormesh.runtime.contract.UnionShape;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The CBOR tags of the stored types whose encoding looks like that of another type. Version 1 of
 * the stored format has no tags, so a reader also accepts a value without one.
 */
enum StoredTag {
  UUID(37, "a UUID", new Shape.Scalar(java.util.UUID.class, "uuid")),
  INSTANT(41_729, "an instant", new Shape.Scalar(Instant.class, "instant")),
  DURATION(41_730, "a duration", new Shape.Scalar(Duration.class, "duration")),
  UNION(41_731, "a subtype of a sealed interface or class", null);

  private static final StoredTag[] ALL = values();

  private final int number;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // Shapes are immutable.
  private final Shape.@Nullable Scalar scalar;

  StoredTag(int number, String description, Shape.@Nullable Scalar scalar) {
    this.number = number;
    this.description = description;
    this.scalar = scalar;
  }

  /** Returns the tag with which values of a shape are written, if any. */
  static @Nullable StoredTag of(Shape shape) {
    for (StoredTag tag : ALL) {
      if (shape.equals(tag.scalar)) {
        return tag;
      }
    }
    return shape instanceof UnionShape ? UNION : null;
  }

  /** Returns the tag of the parser's current value, if any. */
  static @Nullable StoredTag of(JsonParser in) {
    int number = ((CBORParser) in).getCurrentTag();
    for (int i = 0; number >= 0 && i < ALL.length; i++) {
      if (ALL[i].number == number) {
        return ALL[i];
      }
    }
    return null;
  }

  int number() {
    return number;
  }

  String description() {
    return description;
  }

  /** Reads a scalar with this tag, and returns its text form. */
  String readText(JsonParser in) throws IOException {
    if (scalar == null) {
      throw new IllegalStateException(description + " has no text form");
    }
    return JacksonScalars.of(scalar, JacksonFormat.STORED).read(in).toString();
  }
}
