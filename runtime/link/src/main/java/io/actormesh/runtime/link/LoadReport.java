package io.actormesh.runtime.link;

/**
 * The load of an instance, sent with every reply and rejection.
 *
 * @param inFlight the number of calls that have started but not completed
 * @param queued the number of queued calls
 * @param queueAgeMicros the time that the oldest queued call has been waiting
 * @param utilizationPermille the fraction of time that the instance was busy, from 0 to 1000
 * @param overloadLevel the number of admission levels (out of 512, lowest priority first) that
 *     callers should shed, as defined by {@link io.actormesh.throttle.AdmissionLevel#cut}; 0 if
 *     there is no overload
 */
public record LoadReport(
    int inFlight, int queued, int queueAgeMicros, int utilizationPermille, int overloadLevel) {

  /** A report without load information. */
  public static final LoadReport NONE = new LoadReport(0, 0, 0, 0, 0);

  /**
   * Returns a copy with the overload level raised to the given value, or this report if its level
   * is already at least that high.
   */
  public LoadReport withLevel(int level) {
    return level <= overloadLevel
        ? this
        : new LoadReport(inFlight, queued, queueAgeMicros, utilizationPermille, level);
  }
}
