/** The Java code of the manual that no other test or sample contains. It is compiled, not run. */
@NullMarked
package io.actormesh.manual;

import org.jspecify.annotations.NullMarked;
