package io.actormesh.runtime.codec.compact;

import java.util.Optional;

/**
 * Encodes an optional as a flag and its value. A nested optional has the same schema as a single
 * one, so only the innermost has a flag. A record omits a field whose outer optional is empty.
 */
final class CompactOptional implements CompactValue {

  private final CompactValue value;

  CompactOptional(CompactValue value) {
    this.value = value;
  }

  @Override
  public void write(CompactOutput out, Object optional) {
    Optional<?> maybe = (Optional<?>) optional;
    if (maybe.isEmpty() || !(value instanceof CompactOptional)) {
      out.writeByte(maybe.isEmpty() ? 0 : 1);
    }
    if (maybe.isPresent()) {
      value.write(out, maybe.get());
    }
  }

  @Override
  public Object read(CompactInput in) {
    return value instanceof CompactOptional || in.readBoolean()
        ? Optional.of(value.read(in))
        : Optional.empty();
  }

  @Override
  public boolean isNullable() {
    return false;
  }
}
