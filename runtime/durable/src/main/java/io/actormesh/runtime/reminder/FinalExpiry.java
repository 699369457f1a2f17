package io.actormesh.runtime.reminder;

import org.jetbrains.annotations.ApiStatus;

/**
 * The event of an expiry whose entity has nothing left to do. The statement that schedules the
 * expiry also removes the key's reminders, which saves the commit of a separate cancellation.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface FinalExpiry {}
