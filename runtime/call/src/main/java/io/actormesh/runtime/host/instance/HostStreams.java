package io.actormesh.runtime.host.instance;

import io.actormesh.runtime.stream.StreamRunner;
import java.time.Duration;

/**
 * The stream settings and threads of the host.
 *
 * @param runner runs the streams that hosted services send
 * @param subscribeTimeout how long a stream waits for a subscriber before it is canceled
 * @param drainTimeout how long open streams may continue when a service is withdrawn or the node
 *     drains
 */
public record HostStreams(StreamRunner runner, Duration subscribeTimeout, Duration drainTimeout) {}
