/**
 * Checks of the manual, and its Java code that no other test or sample contains. That code is
 * compiled, not run.
 */
@NullMarked
package io.actormesh.manual;

import org.jspecify.annotations.NullMarked;
