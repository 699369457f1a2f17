package io.actormesh.runtime.contract;

import org.jspecify.annotations.Nullable;

/**
 * A Kotlin property or constructor parameter. A type variable or a platform type is neither {@code
 * nullable} nor {@code nonNull}.
 *
 * @param nullable whether the type has a question mark
 * @param nonNull whether the type excludes null
 * @param hasDefault whether it is a parameter with a default argument
 * @param valueClass the type if it is a value class, which the compiler usually replaces with the
 *     type of the wrapped value
 */
record KotlinVariable(
    String name,
    boolean nullable,
    boolean nonNull,
    boolean hasDefault,
    @Nullable Class<?> valueClass) {}
