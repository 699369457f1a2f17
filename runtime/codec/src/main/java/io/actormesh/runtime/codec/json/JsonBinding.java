package io.actormesh.runtime.codec.json;

import java.util.Map;
import java.util.Optional;

/**
 * The parts of an HTTP request that supply specific components of a message.
 *
 * @param body the component whose value is the whole body, or empty if the body is an object with a
 *     field for each component
 * @param headers the source of each component that is bound to a header or cookie, such as {@code
 *     header 'X-Tenant'}, keyed by component name. The body must not contain these components.
 *     Their values may be credentials, so error messages never include them
 */
public record JsonBinding(Optional<String> body, Map<String, String> headers) {

  /** The binding of a request whose components come only from body fields, the path and query. */
  public static final JsonBinding DEFAULT = new JsonBinding(Optional.empty(), Map.of());

  /** Creates a binding with an immutable copy of {@code headers}. */
  public JsonBinding {
    headers = Map.copyOf(headers);
  }
}
