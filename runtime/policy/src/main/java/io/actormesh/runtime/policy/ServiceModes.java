package io.actormesh.runtime.policy;

import io.actormesh.runtime.policy.AutoLimits.Setting;

/**
 * The encoding and threading modes of a service. Unlike the components of {@link ServicePolicy},
 * these values distinguish {@code auto} from the explicit value to which it resolves.
 */
public record ServiceModes(Encoding encoding, Threads threads) {
  /** The choice of a wire format. */
  public enum Encoding {
    COMPACT_IF_POSSIBLE,
    CONFIGURED
  }

  /** The threads that run the handlers. */
  public enum Threads {
    INLINE_OR_SHARED_POOL,
    SHARED_POOL,
    OWN_POOL
  }

  /** Returns whether callers prefer an instance in their own JVM even if it is an actor. */
  public static boolean prefersLocalActors(ServicePolicy policy) {
    return !policy.throttle().auto().has(Setting.LOCALITY);
  }

  /** Returns whether calls wait for a busy actor for as long as they can meet their deadlines. */
  public static boolean absorbsPeaks(ServicePolicy policy) {
    return policy.throttle().auto().has(Setting.ALGORITHM);
  }

  /** Resolves the modes of a policy. */
  public static ServiceModes of(ServicePolicy policy) {
    AutoLimits auto = policy.throttle().auto();
    return new ServiceModes(
        auto.has(Setting.CODEC) ? Encoding.COMPACT_IF_POSSIBLE : Encoding.CONFIGURED,
        switch (policy.execution()) {
          case BLOCKING -> Threads.OWN_POOL;
          case DISPATCHER ->
              auto.has(Setting.EXECUTION) ? Threads.INLINE_OR_SHARED_POOL : Threads.SHARED_POOL;
        });
  }
}
