package io.actormesh.runtime.reminder;

import io.actormesh.runtime.client.Bookkeeping;
import org.jetbrains.annotations.ApiStatus;

/**
 * The message of a reminder that the runtime handles itself, and that is therefore sent as {@link
 * Bookkeeping}. Other reminders run the application's handlers, so their service's policy applies.
 *
 * @hidden
 */
@ApiStatus.Internal
public interface BookkeepingReminder {}
