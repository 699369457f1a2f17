package io.actormesh.runtime.codec.kryo;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.io.Output;
import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes records that have an {@code Optional} of an {@code Optional}, which a PATCH request uses
 * to distinguish an absent field from an explicit null. This is a separate class so that other
 * records incur no overhead.
 */
final class KryoNestedOptional extends KryoRecord {
  private final boolean[] nestedOptional;

  KryoNestedOptional(CompositeShape shape) {
    super(shape);
    this.nestedOptional = new boolean[shape.components().size()];
    for (int i = 0; i < nestedOptional.length; i++) {
      nestedOptional[i] = isNestedOptional(shape.components().get(i).shape());
    }
  }

  static boolean hasNestedOptional(CompositeShape record) {
    return record.components().stream().anyMatch(component -> isNestedOptional(component.shape()));
  }

  private static boolean isNestedOptional(Shape component) {
    return component instanceof Shape.Maybe maybe && maybe.value() instanceof Shape.Maybe;
  }

  @Override
  void writeField(Kryo kryo, Output out, int i, Object value) {
    if (!nestedOptional[i]) {
      super.writeField(kryo, out, i, value);
      return;
    }
    Optional<?> inner = (Optional<?>) value;
    if (inner.isPresent()) {
      super.writeField(kryo, out, i, inner.get());
    } else {
      writeNull(out, i);
    }
  }

  @Override
  @Nullable Object valueForNull(int i) {
    return nestedOptional[i] ? Optional.of(Optional.empty()) : null;
  }

  @Override
  Optional<?> wrapOptional(int i, Object value) {
    return Optional.of(nestedOptional[i] ? Optional.of(value) : value);
  }
}
