package io.actormesh.runtime.contract;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * States that no value which is still read is affected by a change of a stored type, so that a node
 * starts despite the change. Examples are a removed event type that only snapshots still cover, an
 * enum constant that was never used, and a {@code long} whose values all fit an {@code int}.
 *
 * <pre>{@code
 * @AcceptedChange("account/event/imported")
 * sealed interface Event {}
 * }</pre>
 *
 * <p>Put the annotation on any stored type or message of the service, or on a type within one, and
 * keep it in later releases. It does not change how values are read: a value that does not fit
 * still fails its entity. For a renamed element, use {@link FormerName} instead. For a removed
 * field, use Jackson's {@code JsonIgnoreProperties}.
 *
 * <p>These changes convert only the values that fit, and therefore need the annotation:
 *
 * <ul>
 *   <li>{@code String} to another scalar or an enum. A number must be in its usual form, so {@code
 *       "007"} is rejected.
 *   <li>A change to a number type that does not hold every value of the former one.
 *   <li>{@code UUID}, {@code Instant} or {@code Duration} to {@code String}, and a record with one
 *       field to that field's type. Values in the first version of the stored format are not
 *       converted.
 *   <li>A {@code Map} to a record with its keys as fields, and a change between {@code int[]} and
 *       {@code List<Integer>}.
 * </ul>
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface AcceptedChange {
  /** Returns the paths of the changed elements, as the error of the rejected start prints them. */
  String[] value();
}
