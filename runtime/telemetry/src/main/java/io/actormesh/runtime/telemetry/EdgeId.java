package io.actormesh.runtime.telemetry;

/**
 * The identifier of an edge, which is a combination of a caller, an operation and an endpoint.
 *
 * @param caller the name of the calling service or node
 * @param service the called service
 * @param operation the called operation
 * @param endpoint the endpoint in the form {@code node/instance}, {@link CallMetrics#NO_ENDPOINT}
 *     for calls that failed before an endpoint was selected, or {@link CallMetrics#OTHER} once the
 *     maximum number of edges is reached
 */
public record EdgeId(String caller, String service, String operation, String endpoint) {}
