package io.actormesh.runtime.codec.schema;

/**
 * A reason why the current types cannot read all values of an earlier schema.
 *
 * @param path the outermost element that has changed, such as {@code account/event/paid.amount}
 * @param entry the affected line of the earlier schema, with the current type if there is one
 * @param description the change, and the annotations that state its intent
 */
public record SchemaProblem(String path, String entry, String description) {}
