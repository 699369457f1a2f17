/**
 * The runner behind {@code ./test}, which runs the compiled tests of all modules in a few
 * long-lived JVMs. Surefire cannot do this, because it runs each module's tests in that module's
 * build.
 */
@NullMarked
package io.actormesh.test.runner;

import org.jspecify.annotations.NullMarked;
