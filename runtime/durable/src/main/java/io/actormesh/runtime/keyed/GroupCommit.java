package io.actormesh.runtime.keyed;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The link between a behavior that commits several commands together and its interceptor. The
 * behavior <em>stages</em> a command by deciding it without a write. Only the entity's thread uses
 * an instance.
 *
 * <p>A behavior that expects a new key skips its recovery. Its first command is then
 * <em>tentative</em>: unless it creates the entity, it has no effect and runs again after a
 * recovery.
 */
public final class GroupCommit {

  /** The messages from the interceptor to the behavior. */
  public enum Request {
    /** Commits the staged commands. */
    COMMIT,
    /** Recovers the state again. */
    RELOAD
  }

  /**
   * The outcome of a staged command.
   *
   * @param reply the reply that follows the commit, or null if there is none
   */
  public record Staged(boolean hasEvents, @Nullable Object reply) {}

  /** The number of lookups of idempotency keys that may delay the first command of a group. */
  private static final int MAX_LOOKUPS = 16;

  /** The size of the stored replies at which a group ends. */
  private static final int MAX_REPLY_BYTES = 1 << 20;

  private static final ThreadLocal<@Nullable Consumer<GroupCommit>> STARTING = new ThreadLocal<>();

  private boolean open;
  private boolean waits;
  private boolean outdated;
  private int lookups;
  private long replyBytes;
  private @Nullable Staged last;

  /** The estimate to which the first command contributes, or null after that command. */
  private @Nullable NewKeyShare newKeys;

  private boolean tentative;
  private boolean withdrawn;

  private GroupCommit() {}

  /** Returns the link to the interceptor that is starting the caller, or empty if none is. */
  public static Optional<GroupCommit> connect() {
    Consumer<GroupCommit> interceptor = STARTING.get();
    if (interceptor == null) {
      return Optional.empty();
    }
    GroupCommit link = new GroupCommit();
    interceptor.accept(link);
    return Optional.of(link);
  }

  /** Starts a behavior, which may {@link #connect}. */
  static <T> T offer(Consumer<GroupCommit> interceptor, Supplier<T> start) {
    STARTING.set(interceptor);
    try {
      return start.get();
    } finally {
      STARTING.set(null);
    }
  }

  void setNewKeys(@Nullable NewKeyShare share) {
    newKeys = share;
  }

  /** Returns whether the starting behavior should assume that its key has no stored data. */
  public boolean trySkipRecovery() {
    tentative = newKeys != null && newKeys.isHigh();
    return tentative;
  }

  /** Returns whether the behavior has skipped its recovery, and has not yet stored an event. */
  public boolean isTentative() {
    return tentative;
  }

  /**
   * Records the outcome of a command, of which only the first one counts.
   *
   * @param created whether the command has created the entity, and could do so tentatively
   */
  public void onCommand(boolean created) {
    if (newKeys != null) {
      newKeys.record(created);
      newKeys = null;
      withdrawn = tentative && !created;
      outdated |= withdrawn;
      tentative = false;
    }
  }

  /** Returns whether another call is waiting, and may join the group of the current one. */
  public boolean expectsMore() {
    return waits;
  }

  /** Records that the current command waits for the next commit. */
  public void onStaged(Staged command) {
    open = true;
    last = command;
  }

  /** Records that the behavior is writing the events of all staged commands. */
  public void onCommitting() {
    open = false;
    lookups = 0;
    replyBytes = 0;
  }

  /** Records that the behavior must recover again before its next command. */
  public void onOutdated() {
    outdated = true;
  }

  /** Returns whether the tentative command has ended without an effect. */
  boolean isWithdrawn() {
    return withdrawn;
  }

  /** Returns once whether the behavior must recover again. */
  boolean takeOutdated() {
    boolean was = outdated;
    outdated = false;
    return was;
  }

  void onLookup() {
    lookups += open ? 1 : 0;
  }

  void onReplyStaged(int bytes) {
    replyBytes += open ? bytes : 0;
  }

  void beforeCall(boolean othersWait) {
    waits = othersWait;
    last = null;
  }

  /** Returns whether the group has reached its limit on lookups or on stored replies. */
  boolean isFull() {
    return lookups >= MAX_LOOKUPS || replyBytes >= MAX_REPLY_BYTES;
  }

  /** Returns whether any command is staged, so that a commit must follow. */
  boolean isOpen() {
    return open;
  }

  /** Returns the outcome of the current command once, or null if it has not been staged. */
  @Nullable Staged takeStaged() {
    Staged staged = last;
    last = null;
    return staged;
  }
}
