package io.actormesh.runtime.contract;

import java.lang.annotation.Annotation;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The way in which a component is declared in Java. It determines the component's JSON form, its
 * aliases and the value of a missing component.
 *
 * @param annotations the annotations of the field, its accessors and its constructor parameter
 * @param readable whether code outside the class can read the value
 * @param writable whether code outside the class can set the value
 * @param assigned whether the field is assigned after construction, because no constructor
 *     parameter sets it
 * @param hasDefault whether the component has a Kotlin default argument or initializer, which
 *     {@link CompositeShape#INITIAL_VALUE} selects
 * @param nonNull whether the component has a Kotlin type that excludes null
 * @hidden
 */
@ApiStatus.Internal
public record Declaration(
    List<Annotation> annotations,
    boolean readable,
    boolean writable,
    boolean assigned,
    boolean hasDefault,
    boolean nonNull) {

  /** Creates a declaration with an immutable copy of {@code annotations}, without duplicates. */
  public Declaration {
    annotations = annotations.stream().distinct().toList();
  }

  /** Creates the declaration of a Java component. */
  public Declaration(
      List<Annotation> annotations, boolean readable, boolean writable, boolean assigned) {
    this(annotations, readable, writable, assigned, false, false);
  }
}
