package io.actormesh.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * The marker of a {@link StartsJvms} class whose load needs more than one core. Beside other tests,
 * its nodes would fall behind that load, and use more CPU time in total. {@code ./test} runs these
 * classes before all others.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("runs-alone")
public @interface RunsAlone {}
