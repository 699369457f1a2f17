/**
 * Durable reminders: scheduled messages for the entities of keyed services that survive passivation
 * and restarts.
 */
@NullMarked
package io.actormesh.runtime.reminder;

import org.jspecify.annotations.NullMarked;
