package io.actormesh.runtime.memory;

import com.sun.management.UnixOperatingSystemMXBean;
import io.actormesh.runtime.SuppressForbidden;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.internal.PlatformDependent;
import java.lang.management.ManagementFactory;

/**
 * The resource limits of a JVM, and the share of them that each budget of a node receives.
 *
 * <p>The heap shares add up to about three quarters of the heap. That total is reached only if
 * clients exhaust all budgets at the same time.
 *
 * @param heap the maximum heap size in bytes
 * @param direct the maximum direct memory in bytes
 * @param descriptors the maximum number of open file descriptors
 */
public record ResourceLimits(long heap, long direct, long descriptors) {

  private static final int KIB = 1024;

  /** The heap memory that an ingress connection uses, excluding its buffers. */
  private static final int CONNECTION_BYTES = 12 * KIB;

  private static final int TLS_CONNECTION_BYTES = 24 * KIB;

  /** The heap memory that a connection to the admin port's Pekko HTTP server uses. */
  private static final int ADMIN_CONNECTION_BYTES = 64 * KIB;

  /**
   * The minimum number of file descriptors reserved for the class path, logs, database, cluster and
   * links.
   */
  private static final int MIN_RESERVED_DESCRIPTORS = 384;

  private static final int MIN_CONNECTIONS = 16;

  /** The heap that justifies one more thread in each pool, with its stack, buffers and caches. */
  private static final long HEAP_PER_CORE = 64L << 20;

  private static final int MIN_CORES = 4;

  private static final class Jvm {
    static final ResourceLimits LIMITS =
        new ResourceLimits(
            Runtime.getRuntime().maxMemory(),
            PlatformDependent.maxDirectMemory(),
            maxDescriptors());
  }

  /** Returns the limits of this JVM. */
  public static ResourceLimits ofJvm() {
    return Jvm.LIMITS;
  }

  @SuppressForbidden("the JDK has no other source for the limit")
  private static long maxDescriptors() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 0
        ? unix.getMaxFileDescriptorCount()
        : Integer.MAX_VALUE;
  }

  /** Returns the bytes of direct memory that Netty's buffer pool has allocated. */
  public static long usedDirectMemory() {
    return PooledByteBufAllocator.DEFAULT.metric().usedDirectMemory();
  }

  /** Returns the number of cores for which this JVM sizes its thread pools. */
  public static int usableCores() {
    return usableCores(
        Runtime.getRuntime().availableProcessors(), Runtime.getRuntime().maxMemory());
  }

  /**
   * Limits the cores by the heap, because a container without a CPU limit sees all of its host's.
   */
  static int usableCores(int cores, long heap) {
    return (int) Math.min(cores, Math.max(MIN_CORES, heap / HEAP_PER_CORE));
  }

  /** Returns the budget for request bodies and the messages decoded from them. */
  public long requestBodies() {
    return heap / 4;
  }

  /** Returns the maximum size of the ingress's cache of verified tokens. */
  public long tokenCache() {
    return heap / 32;
  }

  /** Returns the budget for unprocessed input and unsent output of ingress connections. */
  public long ingressBuffers() {
    return Math.min(heap / 8, direct / 4);
  }

  /** Returns the budget for the messages of queued and running calls. */
  public long hostedCalls() {
    return Math.min(heap / 8, direct / 4);
  }

  /** Returns the budget for unsent replies, reassembly and stream buffers of links. */
  public long linkBuffers() {
    return direct / 8 * 3;
  }

  /** Returns the maximum number of ingress connections that fit in their share of the heap. */
  public int ingressConnectionsByHeap(boolean tls) {
    return atLeastMinimum(heap / 16 * 3 / (tls ? TLS_CONNECTION_BYTES : CONNECTION_BYTES));
  }

  /**
   * Returns the maximum number of ingress connections allowed by the file descriptor limit, after
   * reserving descriptors for other uses.
   */
  public int ingressConnectionsByDescriptors() {
    long reserve = Math.max(MIN_RESERVED_DESCRIPTORS, descriptors / 16);
    return atLeastMinimum(descriptors - reserve - adminConnections());
  }

  /** Returns the maximum number of connections to the admin port. */
  public int adminConnections() {
    long fitting = Math.min(heap / 16 / ADMIN_CONNECTION_BYTES, descriptors / 16);
    return atLeastMinimum(Math.min(fitting, KIB));
  }

  private static int atLeastMinimum(long connections) {
    return (int) Math.max(MIN_CONNECTIONS, Math.min(Integer.MAX_VALUE, connections));
  }
}
