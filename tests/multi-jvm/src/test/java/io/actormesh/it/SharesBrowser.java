package io.actormesh.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The marker of a test class that reuses the {@link SharedChromium} of the previous class. Its tag
 * makes {@code ./test} run all such classes consecutively in one JVM.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("shares-mesh")
@interface SharesBrowser {}
