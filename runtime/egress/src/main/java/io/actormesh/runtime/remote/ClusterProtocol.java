package io.actormesh.runtime.remote;

/** The paths, media types and headers of the HTTP protocol between clusters. */
public final class ClusterProtocol {

  /** The path to which a {@link ClusterCall} is posted. */
  public static final String CALL_PATH = "/.actormesh/v1/call";

  /** The path of a call with streams, whose request and response consist of frames. */
  public static final String STREAM_PATH = "/.actormesh/v1/stream";

  /** The path that returns the {@link ExportState} of each exported service. */
  public static final String HEALTH_PATH = "/.actormesh/v1/health";

  /** The header that marks a successful response as coming from an Actormesh ingress. */
  public static final String VERSION_HEADER = "mesh-cluster-protocol";

  /** The header of a failure that has the retry delay in milliseconds. */
  public static final String RETRY_AFTER_HEADER = "mesh-retry-after-ms";

  /** The header of a failure that is present if the reached limit is a rate. */
  public static final String RATE_HEADER = "mesh-limit-is-rate";

  private ClusterProtocol() {}
}
