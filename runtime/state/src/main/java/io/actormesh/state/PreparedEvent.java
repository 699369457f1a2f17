package io.actormesh.state;

import io.actormesh.runtime.state.EventOrigin;
import io.actormesh.state.JournalRow.Value;
import org.jspecify.annotations.Nullable;

/**
 * An event that its entity has serialized. One write can contain the events of several calls, so
 * each has its own origin.
 */
record PreparedEvent(Value value, @Nullable EventOrigin origin) {}
