package io.actormesh.runtime.codec;

import io.actormesh.runtime.codec.mapping.JsonField;
import io.actormesh.runtime.contract.CompositeShape;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs a warning when a request first contains a field that is neither read nor written. A client
 * that sends such a field probably expects it to arrive. This class is thread-safe.
 */
public final class DiscardedFields {
  private static final Logger LOG = LoggerFactory.getLogger(DiscardedFields.class);

  private final CompositeShape shape;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  /** Creates an instance for the fields of one type. */
  public DiscardedFields(CompositeShape shape) {
    this.shape = shape;
  }

  /** Records that the value of a field was discarded. The value is never logged. */
  public void record(JsonField field) {
    if (field.input() != JsonField.Input.READ_ONLY
        && !logged.contains(field.javaName())
        && logged.add(field.javaName())) {
      LOG.warn(
          "Discarded the value of {}.{} in an HTTP request, because the field is ignored or cannot"
              + " be set. If clients may set it, annotate it with @JsonProperty(access ="
              + " WRITE_ONLY) instead of ignoring it. Further occurrences are not logged.",
          shape,
          field.javaName());
    }
  }
}
