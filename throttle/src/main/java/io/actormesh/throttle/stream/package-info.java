/**
 * Pekko Streams stages that apply rate, concurrency and size limits to any stream, and a broadcast
 * with a buffer limit for each stream.
 */
@NullMarked
package io.actormesh.throttle.stream;

import org.jspecify.annotations.NullMarked;
