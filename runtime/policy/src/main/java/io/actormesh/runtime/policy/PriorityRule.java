package io.actormesh.runtime.policy;

import io.actormesh.router.traffic.CallMatch;
import io.actormesh.runtime.call.Priority;

/**
 * A rule that sets the priority of matching calls.
 *
 * @param when the conditions that a call must match
 */
public record PriorityRule(CallMatch when, Priority priority) {}
