package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The marker of a {@link StartsJvms} class whose nodes have their own network namespaces, and spend
 * most of their time waiting for timeouts. The full suite runs these classes one at a time, beside
 * the other meshes. In the gate, they are part of the one queue.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("mostly-waits")
public @interface MostlyWaits {}
