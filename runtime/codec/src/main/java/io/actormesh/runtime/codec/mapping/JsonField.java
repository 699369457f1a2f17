package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.CompositeShape;
import io.actormesh.runtime.contract.Shape;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A field of a JSON object.
 *
 * @param javaName the name of the component, or the name derived from the getter
 * @param component the position in {@link CompositeShape#components()}, or {@link #COMPUTED}
 * @param name the name in replies and in the OpenAPI document
 * @param aliases the additional names that annotations declare for requests
 * @param required whether a request must contain the field
 * @param getter reads the value for a reply; null if the component is read directly
 */
public record JsonField(
    String javaName,
    int component,
    String name,
    List<String> aliases,
    Shape shape,
    Input input,
    Output output,
    boolean required,
    Inclusion inclusion,
    @Nullable Function<Object, @Nullable Object> getter) {

  /** The position of a field that has only a getter. */
  public static final int COMPUTED = -1;

  /** The treatment of a field in a request. */
  public enum Input {
    /** The value sets the component. */
    ACCEPTED,
    /** The value is discarded, so that a client can send back an object that it has received. */
    READ_ONLY,
    /** The value is discarded, because an annotation excludes the field. */
    IGNORED,
    /** The request is rejected, because code outside the class cannot set the field. */
    REJECTED
  }

  /** The readers who can see the value of a field. */
  public enum Output {
    /** HTTP clients and operators. */
    PUBLIC,
    /** Only operators, because code outside the class cannot read the field. */
    PRIVATE,
    /** Nobody, because an annotation excludes the field. */
    SECRET
  }

  /** Returns whether a request can set this field. */
  public boolean inRequests() {
    return input == Input.ACCEPTED;
  }

  /** Returns whether replies contain this field. */
  public boolean inReplies() {
    return output == Output.PUBLIC;
  }

  /** Returns the value of this field in a reply of the given shape. */
  public @Nullable Object value(CompositeShape owner, Object reply) {
    if (getter == null) {
      return owner.value(reply, component);
    }
    return component == COMPUTED
        ? getter.apply(reply)
        : owner.toForm(component, getter.apply(reply));
  }
}
