package io.actormesh.runtime.telemetry;

/**
 * A snapshot of the call rates and latencies in a sliding window.
 *
 * @param callsPerSecond the rate of completed calls over the last 10 s
 * @param failuresPerSecond the rate of failed calls over the last 10 s, including rejected calls
 * @param rejectedPerSecond the rate of calls that the service deliberately rejected
 * @param retriedPerSecond the rate of failed attempts that did not end their call
 * @param latency the latency histogram of the calls that completed in the last 10 to 20 s
 */
public record RecentSnapshot(
    double callsPerSecond,
    double failuresPerSecond,
    double rejectedPerSecond,
    double retriedPerSecond,
    LatencyDistribution latency) {}
