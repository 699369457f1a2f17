/**
 * Policy changes at runtime. A single writer applies one change at a time, every node validates a
 * change before it takes effect, and every node stores a copy. None of this work is on the call
 * path.
 */
@NullMarked
package io.actormesh.runtime.controller;

import org.jspecify.annotations.NullMarked;
