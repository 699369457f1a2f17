/**
 * The selection of test classes from their sources. {@code ./test} needs it before Maven has run,
 * so it compiles this package with javac alone. The classes may therefore use only the JDK.
 */
@NullMarked
package io.actormesh.test.selection;

import org.jspecify.annotations.NullMarked;
