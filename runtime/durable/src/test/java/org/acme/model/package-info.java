/** Classes of a state that belong to another vendor than the state itself. */
@NullMarked
package org.acme.model;

import org.jspecify.annotations.NullMarked;
