package io.actormesh.runtime.tracing;

import java.time.Duration;
import java.util.Map;

/**
 * The settings for exporting spans.
 *
 * @param endpoint the collector's URL, for OTLP over HTTP with protobuf encoding
 * @param headers the headers that are sent with each export request, such as an access token
 * @param sampleRatio the fraction of traces started on this node that are sampled, from 0 to 1
 * @param resource the resource attributes of the node, including {@code service.name}
 * @param queue the maximum number of queued spans; further spans are dropped and counted
 * @param batch the maximum number of spans per export request
 * @param interval the maximum time that a span waits for its batch to fill
 * @param exportTimeout the timeout of an export request, including the final one at shutdown
 */
public record TracingSettings(
    String endpoint,
    Map<String, String> headers,
    double sampleRatio,
    Map<String, String> resource,
    int queue,
    int batch,
    Duration interval,
    Duration exportTimeout) {

  public TracingSettings {
    headers = Map.copyOf(headers);
    resource = Map.copyOf(resource);
  }

  @Override
  public String toString() {
    // The headers are omitted because they may contain secrets.
    return "TracingSettings[endpoint=" + endpoint + ", sampleRatio=" + sampleRatio + "]";
  }
}
