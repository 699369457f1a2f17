package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The declaration that a test method runs the previous release, which it receives as a parameter of
 * type {@link EarlierRelease}. The release is built before the first test that uses it, outside
 * that test's timeout, and is then cached. If its commit is not in the Git history, it is a missing
 * {@linkplain Prerequisites prerequisite}.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(ReleaseExtension.class)
public @interface UsesRelease {}
