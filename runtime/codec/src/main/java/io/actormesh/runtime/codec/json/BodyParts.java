package io.actormesh.runtime.codec.json;

import io.actormesh.runtime.contract.FormFile;
import java.util.List;
import java.util.Map;

/**
 * The values of a form or a raw body that do not bind like parameters, keyed by component name.
 *
 * @param bytes the values of the components that are carried as {@code byte[]}
 * @param files the files of the {@code FormFile} components. Only a collection has more than one
 * @param json the JSON texts of structured components. A collection has one array, or one text for
 *     each element
 */
public record BodyParts(
    Map<String, byte[]> bytes, Map<String, List<FormFile>> files, Map<String, List<String>> json) {

  /** The parts of a request whose body is JSON or empty. */
  public static final BodyParts NONE = new BodyParts(Map.of(), Map.of(), Map.of());
}
