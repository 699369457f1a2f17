package io.actormesh.runtime.memory;

/**
 * The values of the concurrency limits that are set to {@code auto}. They bound memory rather than
 * load, so they grow with the memory budgets. Each includes the reserve of a {@code SharedLimit},
 * which leaves a sole holder about 80% of it.
 *
 * @param calls the limit on the calls to one service, from one node or in one instance
 * @param callBytes the limit on the encoded requests in a queue or on a connection
 * @param externalCalls the limit on the calls to one external service, which each need a connection
 */
public record DefaultLimits(int calls, long callBytes, int externalCalls) {

  /** The limit of which a sole holder gets 1,024. */
  public static final int MIN_CALLS = 1300;

  /** The default of {@code throttle.instance-streams}, of which a sole holder gets 10,000. */
  public static final int INSTANCE_STREAMS = 13_000;

  /** The value with which settings represent {@code auto} until the limit is derived. */
  public static final int AUTO = 0;

  private static final int KIB = 1024;
  private static final int MAX_CALLS = 16_384;
  private static final int MIN_EXTERNAL_CALLS = 340;
  private static final int MIN_MOVING_CALLS = 680;
  private static final long MIN_BYTES = 24L << 20;
  private static final long MAX_BYTES = 256L << 20;

  /** The part of the {@code request-bodies} budget per waiting request. */
  private static final int BYTES_PER_CALL = 16 * KIB;

  /** The defaults of this JVM. */
  public static final DefaultLimits JVM = of(ResourceLimits.ofJvm());

  /** Derives the defaults from the resources of a JVM. */
  public static DefaultLimits of(ResourceLimits jvm) {
    long calls = Math.max(MIN_CALLS, Math.min(MAX_CALLS, jvm.requestBodies() / BYTES_PER_CALL));
    long bytes = Math.max(MIN_BYTES, Math.min(MAX_BYTES, jvm.hostedCalls() / 2));
    return new DefaultLimits(
        (int) calls,
        bytes / KIB * KIB,
        (int) Math.max(MIN_EXTERNAL_CALLS, Math.min(calls / 2, jvm.descriptors() / 4)));
  }

  /** Returns the limit on calls that wait for a move, which leaves room for the other keys. */
  public int movingCalls() {
    return Math.max(calls / 2, MIN_MOVING_CALLS);
  }

  /** Returns the call credit of a connection, which carries the calls to several services. */
  public int creditCalls() {
    return 2 * calls;
  }

  /**
   * Returns the limit on ingress requests. One holder of requests and one of streams together leave
   * some connections to the other clients.
   */
  public static int ingressRequests(int maxConnections) {
    return Math.max(MIN_CALLS, maxConnections / 8 * 7);
  }

  /** Returns the limit on ingress streams. */
  public static int ingressStreams(int maxConnections) {
    return Math.max(MIN_CALLS, maxConnections / 4);
  }
}
