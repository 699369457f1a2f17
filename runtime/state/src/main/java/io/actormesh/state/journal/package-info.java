/**
 * The Pekko Persistence plugins for events, snapshots and durable state. Start with {@link
 * io.actormesh.state.journal.BatchingJournal}.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state.journal;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
