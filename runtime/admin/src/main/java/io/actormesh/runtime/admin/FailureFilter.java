package io.actormesh.runtime.admin;

/**
 * The query parameters of {@code /mesh/v1/failures}. An empty value matches everything. The
 * component names are part of the wire format.
 *
 * @param service the called service
 * @param trace the trace ID, which applies only to the records
 */
public record FailureFilter(String service, String trace) {
  static final FailureFilter ALL = new FailureFilter("", "");

  boolean matches(String called) {
    return service.isEmpty() || service.equals(called);
  }

  boolean matches(String called, String traceId) {
    return matches(called) && (trace.isEmpty() || trace.equals(traceId));
  }
}
