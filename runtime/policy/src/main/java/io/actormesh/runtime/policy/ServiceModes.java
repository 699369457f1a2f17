package io.actormesh.runtime.policy;

import io.actormesh.runtime.policy.AutoLimits.Setting;

/**
 * The effects of the settings that are {@code auto} and not limits. The components of {@link
 * ServicePolicy} do not distinguish {@code auto} from the explicit value to which it resolves.
 */
public final class ServiceModes {

  private ServiceModes() {}

  /** Returns whether calls use the compact wire format if both nodes have the same contract. */
  public static boolean prefersCompactCodec(ServicePolicy policy) {
    return policy.throttle().auto().has(Setting.CODEC);
  }

  /** Returns whether short handlers may run on the thread that has received their call. */
  public static boolean runsInline(ServicePolicy policy) {
    return policy.execution() == ExecutionModel.DISPATCHER
        && policy.throttle().auto().has(Setting.EXECUTION);
  }

  /** Returns whether callers prefer an instance in their own JVM even if it is an actor. */
  public static boolean prefersLocalActors(ServicePolicy policy) {
    return !policy.throttle().auto().has(Setting.LOCALITY);
  }

  /** Returns whether calls wait for a busy actor for as long as they can meet their deadlines. */
  public static boolean absorbsPeaks(ServicePolicy policy) {
    return policy.throttle().auto().has(Setting.ALGORITHM);
  }
}
