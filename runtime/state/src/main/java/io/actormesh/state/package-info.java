/**
 * Database storage for entities, reminders, consumers, views, topics and the arbiter, based on the
 * Pekko JDBC plugin.
 *
 * <p>{@code JdbcStateStore} is the entry point. {@code FunctionEntity} runs a {@code
 * DurableEntity}, and {@code BatchingJournal} commits its events. "The write path" in {@code
 * runtime/ARCHITECTURE.md} follows a write through these classes and their threads.
 *
 * <p>Stored H2 databases contain the name of {@code H2JournalTrigger}, so it must stay in this
 * package.
 */
@ApiStatus.Internal
@NullMarked
package io.actormesh.state;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
