package io.actormesh.runtime.lane;

import java.time.Instant;
import java.util.Optional;

/**
 * The limits and the backlog of a lane in the whole mesh.
 *
 * @param limits the limits that apply
 * @param customLimits whether the limits have been set for this lane, instead of being the declared
 *     ones
 * @param waiting the number of jobs that wait for their turn. It excludes the instances of a
 *     workflow that wait for a scheduled retry, a signal or a delay. From 100,000 on, it is a lower
 *     bound
 * @param running the number of attempts in flight, including those that have timed out and still
 *     hold their slots
 * @param retrying the number of a workflow's instances whose step has failed and has a retry left
 *     in its schedule. Once the retry is due, they also count as waiting or running. From 100,000
 *     on, it is a lower bound
 * @param failed the number of a workflow's instances whose last retry has failed
 * @param oldest the time since which the oldest job has been waiting, if any. It is in the future
 *     if all jobs are in a backoff
 */
public record LaneStatus(
    String name,
    LaneLimits limits,
    boolean customLimits,
    boolean paused,
    long waiting,
    long running,
    long retrying,
    long failed,
    Optional<Instant> oldest) {}
