package io.actormesh.runtime.telemetry;

/**
 * A snapshot of the results of mirrored calls to a service.
 *
 * @param service the service name
 * @param same the number of mirrored calls whose reply matched the reply to the original call
 * @param different the number of mirrored calls whose reply differed
 * @param failed the number of mirrored calls that failed although the original call succeeded
 * @param shed the number of mirrored calls that were not sent, typically because too many were in
 *     flight
 */
public record MirrorSnapshot(String service, long same, long different, long failed, long shed) {}
