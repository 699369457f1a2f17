package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The marker of a test class that computes for long enough to gain from the C2 compiler. {@code
 * ./test} disables that compiler for all other classes, which finish before it would pay off.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("optimizing-jvm")
public @interface OptimizingJvm {}
