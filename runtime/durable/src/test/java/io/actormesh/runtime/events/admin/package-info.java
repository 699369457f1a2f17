/** Tests of the inspection and management of event consumers. */
@NullMarked
package io.actormesh.runtime.events.admin;

import org.jspecify.annotations.NullMarked;
