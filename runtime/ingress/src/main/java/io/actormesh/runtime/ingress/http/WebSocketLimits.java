package io.actormesh.runtime.ingress.http;

import java.time.Duration;

/**
 * The limits on WebSockets.
 *
 * @param maxMessage the maximum size of a message in bytes
 * @param pingInterval the idle time after which the client is pinged
 * @param pongTimeout the maximum time to wait for any frame from the client after a ping
 * @param minReadRate the rate in bytes per second at which the messages ahead of a ping extend its
 *     timeout, or 0 if they do not
 */
public record WebSocketLimits(
    int maxMessage, Duration pingInterval, Duration pongTimeout, long minReadRate) {}
