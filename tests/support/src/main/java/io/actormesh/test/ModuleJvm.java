package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The marker of a test class that depends on the exact class path of its module, for example
 * because it scans it. {@code ./test} does not run such a class in a JVM that several modules
 * share.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("module-jvm")
public @interface ModuleJvm {}
