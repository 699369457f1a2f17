package io.actormesh.runtime.host.instance;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.context.WorkScope;
import io.actormesh.runtime.host.dispatch.Handler;
import io.actormesh.runtime.host.dispatch.HandlerSlot;
import io.actormesh.runtime.host.refusal.RefusalMessages;
import io.actormesh.runtime.link.Refusal;
import io.actormesh.runtime.link.RefusalReason;
import io.actormesh.throttle.Limiter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs the nested calls for which the functions of an instance may be waiting, without an actor.
 *
 * <p>Each depth of nesting has its own queue, limits and share of the pool, which is at least one
 * thread. A call waits only for deeper calls, so the deepest can always run. This class is
 * thread-safe.
 */
final class ReservedThreads<C> implements Handler {

  /**
   * The number of threads beyond which the calls of one tree run one at a time at each depth. A
   * cycle that branches would otherwise take all spare threads.
   */
  private static final int THREADS_PER_TREE = 32;

  private static final int MAX_FAILED_TREES = 256;

  /** The calls of one tree at one depth. */
  private final class Branch {
    final Queue<HostedCall<C>> deferred = new ArrayDeque<>(0);
    int running;
  }

  /** The calls of one depth. */
  private final class Level {
    final Executor threads = instance.context().host().dispatchers().newNestedLane();
    final Deque<HostedCall<C>> waiting = new ArrayDeque<>();
    final Map<Long, Branch> branches = new HashMap<>();

    /** The calls that have left the queue, and whose function has not returned. */
    int running;

    /** The calls that have left the queue, and have not finished. */
    int open;
  }

  private final Instance<C> instance;
  private final InstanceLoad load;

  // This object's lock guards the following fields and the levels.
  private final Map<Long, Level> levels = new HashMap<>();
  private final Map<Long, Integer> threadsByTree = new HashMap<>();

  /** The rejections that have ended the latest endless cycles, by root. */
  private final Map<Long, Refusal> failedTrees = new LinkedHashMap<>();

  private int runningLevels;

  ReservedThreads(Instance<C> instance, InstanceLoad load) {
    this.instance = instance;
    this.load = load;
  }

  /**
   * Returns the key of a call's level. A reentrant call counts only the calls that wait for it,
   * because a loop of detached calls can be arbitrarily deep without holding any thread.
   */
  private static long levelOf(HostedCall<?> call) {
    return call.reentrant ? call.chain().awaited() : -call.chain().depth();
  }

  /** Returns the rejection for a reentrant call, or null if it may be submitted. */
  synchronized @Nullable Refusal check(HostedCall<C> call) {
    return check(call, runningLevels);
  }

  /**
   * Returns the rejection for a call, or null if it may be submitted.
   *
   * @param waitingLevels the number of different depths at which functions wait
   */
  synchronized @Nullable Refusal check(HostedCall<C> call, int waitingLevels) {
    Refusal failed = failedTrees.get(call.chain().root());
    if (failed != null) {
      return failed;
    }
    // This bounds the threads of a cycle without max-call-depth, and of one without a deadline.
    int maxLevels = Math.max(InstanceActors.MAX_ACTORS, instance.actors().maxThreads());
    if (waitingLevels >= maxLevels && Math.abs(levelOf(call)) >= maxLevels) {
      return instance.tooDeep(call, maxLevels + " waiting functions of " + service());
    }
    Level level = levels.get(levelOf(call));
    int max = instance.policy().throttle().queue();
    return level != null && level.waiting.size() >= Math.max(1, max)
        ? RefusalMessages.queueFull(RefusalReason.QUEUE_FULL, max, "", load.retryAfterMillis())
        : null;
  }

  /** Fails the further calls of a tree, whose other branches would be endless too. */
  synchronized void onTooDeep(HostedCall<C> call, Refusal refusal) {
    if (!call.chain().isEmpty()) {
      failedTrees.put(call.chain().root(), refusal);
    }
    if (failedTrees.size() > MAX_FAILED_TREES) {
      failedTrees.remove(failedTrees.keySet().iterator().next());
    }
  }

  /** Runs a queued call as soon as its depth has room, unless it has left the queue by then. */
  synchronized void submit(HostedCall<C> call) {
    levels.computeIfAbsent(levelOf(call), depth -> new Level()).waiting.add(call);
    update(call, 0, 0);
  }

  /** Records that a call that has started on a reserved thread has finished. */
  void onFinished(HostedCall<C> call) {
    update(call, 0, -1);
  }

  /** Changes the counts of a call's level, and starts the calls for which it then has room. */
  private synchronized void update(HostedCall<C> changed, int running, int open) {
    Level level = requireNonNull(levels.get(levelOf(changed)));
    runningLevels -= Integer.signum(level.running);
    level.running += running;
    level.open += open;
    if (running < 0) {
      count(level, changed, running);
    }
    long permits = load.permits().limit();
    long threads = Math.min(permits, instance.actors().maxThreads());
    while (level.running < threads && level.open < permits && !level.waiting.isEmpty()) {
      HostedCall<C> call = level.waiting.remove();
      Branch branch = level.branches.get(call.chain().root());
      if (call.state() != CallState.QUEUED) {
        count(level, call, 0);
      } else if (branch != null && branch.running > 0 && hasAllThreads(call)) {
        branch.deferred.add(call);
      } else {
        count(level, call, 1);
        level.running++;
        level.open++;
        level.threads.execute(() -> run(call));
      }
    }
    runningLevels += Integer.signum(level.running);
    if (level.running == 0 && level.open == 0) {
      levels.remove(levelOf(changed));
    }
  }

  private boolean hasAllThreads(HostedCall<C> call) {
    return !call.chain().isEmpty()
        && threadsByTree.getOrDefault(call.chain().root(), 0) >= THREADS_PER_TREE;
  }

  /** Changes the threads of a call's tree. A call that takes no thread passes its turn on. */
  private void count(Level level, HostedCall<C> call, int threads) {
    long root = call.chain().root();
    Branch branch = level.branches.computeIfAbsent(root, any -> new Branch());
    branch.running += threads;
    if (threadsByTree.merge(root, threads, Integer::sum) == 0) {
      threadsByTree.remove(root);
    }
    if (threads <= 0 && !branch.deferred.isEmpty()) {
      level.waiting.addFirst(branch.deferred.remove());
    } else if (branch.running == 0) {
      level.branches.remove(root);
    }
  }

  private synchronized @Nullable Refusal failureOfTree(HostedCall<C> call) {
    return failedTrees.get(call.chain().root());
  }

  private void run(HostedCall<C> call) {
    Refusal failed = failureOfTree(call);
    if (failed != null) {
      call.rejectIfQueued(CallState.REJECTED, failed);
    }
    if (!instance.scheduler().claimReserved(call)) {
      update(call, -1, -1);
      return;
    }
    HandlerSlot thread = instance.watchdog().enter(this, call);
    try {
      apply(call);
    } catch (Throwable thrown) {
      call.fail(RefusalMessages.failed(thrown), Limiter.Outcome.IGNORED);
      if (thrown instanceof VirtualMachineError && !(thrown instanceof StackOverflowError)) {
        throw thrown;
      }
      instance.exceptions().log("A call to " + service() + " failed", thrown);
    } finally {
      thread.leave();
      update(call, -1, 0);
    }
  }

  private void apply(HostedCall<C> call) {
    C message = call.decode();
    if (message == null) {
      return;
    }
    WorkScope scope = WorkScope.handling(call, message);
    if (!(instance.actors().functions() instanceof ConcurrentBehavior functions)
        || !scope.call(() -> functions.tryHandle(message))) {
      call.fail(RefusalMessages.unhandled(call.operation()), Limiter.Outcome.IGNORED);
    }
  }

  @Override
  public String service() {
    return instance.service();
  }

  @Override
  public @Nullable String key() {
    return null;
  }

  @Override
  public boolean isExclusive() {
    return false;
  }

  @Override
  public String operationOf(Object subject) {
    return ((HostedCall<?>) subject).operation();
  }

  @Override
  public long timeoutNanosOf(Object subject) {
    HostedCall<?> call = (HostedCall<?>) subject;
    return call.deadlineNanos() - call.startedNanos();
  }

  @Override
  public boolean isInterruptible(Object subject) {
    return true;
  }
}
