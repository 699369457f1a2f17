package io.actormesh.runtime.policy;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The settings of a {@link ServicePolicy} that are {@code auto}. Such a limit always keeps a
 * reserve for other callers, whereas a sole caller gets all of a configured limit. {@link
 * ServiceModes} interprets the settings that are not limits.
 */
public record AutoLimits(Set<Setting> settings) {
  /** A setting that accepts {@code auto}. */
  public enum Setting {
    CALLER_IN_FLIGHT,
    INSTANCE_IN_FLIGHT,
    QUEUE,
    QUEUE_BYTES,
    INSTANCE_STREAMS,
    MOVING_CALLS,
    CODEC,
    EXECUTION,
    LOCALITY,
    ALGORITHM
  }

  /** Returns the settings that satisfy a condition. */
  public static AutoLimits where(Predicate<Setting> isAuto) {
    Set<Setting> settings = EnumSet.allOf(Setting.class);
    settings.removeIf(isAuto.negate());
    return new AutoLimits(Collections.unmodifiableSet(settings));
  }

  public boolean has(Setting setting) {
    return settings.contains(setting);
  }
}
