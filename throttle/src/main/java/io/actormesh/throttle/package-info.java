/**
 * Pekko Streams stages that throttle a stream, and the limiters that control them. {@link
 * io.actormesh.throttle.stream.RateLimit} replaces Pekko's {@code throttle}, {@link
 * io.actormesh.throttle.stream.ConcurrencyLimit} replaces {@code mapAsync}, and {@link
 * io.actormesh.throttle.stream.Admission} rejects excess requests instead of delaying them.
 *
 * <p>Each of these stages takes a {@link io.actormesh.throttle.Limiter}, such as a {@link
 * io.actormesh.throttle.RateLimiter} or a {@link io.actormesh.throttle.ConcurrencyLimiter}. A limit
 * can therefore be shared by several streams, change at runtime, or adapt to the load.
 *
 * <p>The limiters depend on neither Pekko nor a cluster. The mesh also uses them for the rate
 * limits, quotas and load shedding of calls.
 */
@CheckReturnValue
@NullMarked
package io.actormesh.throttle;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
