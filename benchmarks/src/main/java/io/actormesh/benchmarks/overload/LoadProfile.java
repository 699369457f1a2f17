package io.actormesh.benchmarks.overload;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A stream of identical requests that are sent at a constant rate, without waiting for earlier
 * responses.
 *
 * @param service the target service
 * @param headers additional request headers, such as the priority or the API key
 * @param perSecond the request rate
 * @param startSecond the time of the first request in seconds
 * @param path the request path after the name of the service
 */
record LoadProfile(
    String service,
    Map<String, String> headers,
    double perSecond,
    double startSecond,
    String path) {

  /** Creates a profile for the operation of {@link FixedCapacityService}. */
  LoadProfile(String service, Map<String, String> headers, double perSecond, double startSecond) {
    this(service, headers, perSecond, startSecond, "pay");
  }

  byte[] request() {
    StringBuilder text =
        new StringBuilder("POST /" + service + "/" + path + " HTTP/1.1\r\nHost: localhost\r\n")
            .append("Content-Type: application/json\r\nContent-Length: 2\r\n");
    headers.forEach((name, value) -> text.append(name + ": " + value + "\r\n"));
    return text.append("\r\n{}").toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
