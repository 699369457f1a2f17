package io.actormesh.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Provides a test class with the {@link SharedMesh}. The class must inject no faults and change no
 * node-wide state; other classes use {@link MeshTest}.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("shares-mesh")
@ExtendWith(SharedMesh.class)
@interface SharesMesh {}
