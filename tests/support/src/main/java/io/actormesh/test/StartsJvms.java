package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The marker of a test class that runs nodes in separate JVMs. Only one such class runs at a time
 * in the whole build, because the nodes of several meshes starve each other on two cores, and are
 * then removed from their clusters.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(BuildLock.class)
public @interface StartsJvms {}
