package io.actormesh.runtime.client;

import io.actormesh.runtime.stream.StreamRunner;
import io.netty.buffer.ByteBufAllocator;
import java.time.Duration;
import org.jetbrains.annotations.ApiStatus;

/**
 * The stream settings and resources that clients use.
 *
 * @param runner the runner for request streams
 * @param buffers the allocator for encoded stream elements
 * @param subscribeTimeout the time for which the service may still subscribe to a request stream
 *     after it has replied to the call
 * @hidden
 */
@ApiStatus.Internal
public record ClientStreams(
    StreamRunner runner, ByteBufAllocator buffers, Duration subscribeTimeout) {}
