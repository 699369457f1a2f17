package io.actormesh.runtime.codec.mapping;

import io.actormesh.runtime.contract.Shape;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A conversion between an object and the single value that represents it in JSON.
 *
 * @param shape the shape of the JSON value
 */
public record Conversion(Shape shape, Function<Object, @Nullable Object> function) {}
