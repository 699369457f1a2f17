package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The way in which a component is declared in Java. It determines the component's JSON form, and
 * has no effect on the link and storage formats.
 *
 * @param annotations the annotations of the field, its accessors and its constructor parameter
 * @param readable whether code outside the class can read the value
 * @param writable whether code outside the class can set the value
 * @param assigned whether the field is assigned after construction, because no constructor
 *     parameter sets it
 * @hidden
 */
@ApiStatus.Internal
public record Declaration(
    List<Annotation> annotations, boolean readable, boolean writable, boolean assigned) {

  /** Creates a declaration with an immutable copy of {@code annotations}, without duplicates. */
  public Declaration {
    annotations = annotations.stream().distinct().toList();
  }
}
