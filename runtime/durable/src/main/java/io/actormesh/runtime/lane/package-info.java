/**
 * Lanes, which share the deliveries of a workflow or a consumer fairly and have their own limits.
 */
@NullMarked
package io.actormesh.runtime.lane;

import org.jspecify.annotations.NullMarked;
