package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The marker of a test class that runs nodes in separate JVMs. Only one such class runs at a time
 * in the whole build, because the nodes of several meshes starve each other on two cores, and are
 * then removed from their clusters. {@code ./test} runs these classes in one queue, with the class
 * path and the working directory of their module. Under Surefire, they take a file lock. {@link
 * MostlyWaits} is the only exception.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("starts-jvms")
@ExtendWith(BuildLock.class)
public @interface StartsJvms {}
