package io.actormesh.router.simulation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * A processor-sharing CPU. All jobs run concurrently, and each uses at most one core. The number of
 * cores can change during a run.
 */
final class SharedCpu {

  /** A callback that is invoked once when a job finishes or is canceled at its deadline. */
  interface JobListener {
    void onEnd(boolean finished);
  }

  private static final class Job {
    final double finalProgress;
    final long deadlineNanos;
    final JobListener listener;
    boolean ended;

    Job(double finalProgress, long deadlineNanos, JobListener listener) {
      this.finalProgress = finalProgress;
      this.deadlineNanos = deadlineNanos;
      this.listener = listener;
    }
  }

  private final SeededTime time;
  private final Queue<Job> byProgress =
      new PriorityQueue<>(Comparator.comparingDouble(job -> job.finalProgress));
  private final Queue<Job> byDeadline = new ArrayDeque<>();
  private double cores = 1;
  private int running;
  // The CPU time that a job would have received if it had been running since the start.
  private double progress;
  private long updatedNanos;
  private long wakeUpNanos = Long.MAX_VALUE;

  SharedCpu(SeededTime time) {
    this.time = time;
  }

  double cores() {
    return cores;
  }

  void setCores(double newCores) {
    updateProgress();
    cores = newCores;
    scheduleWakeUp();
  }

  /** Starts a job. Deadlines must not decrease from one job to the next. */
  void start(double workNanos, long deadlineNanos, JobListener listener) {
    updateProgress();
    Job job = new Job(progress + workNanos, deadlineNanos, listener);
    byProgress.add(job);
    byDeadline.add(job);
    running++;
    scheduleWakeUp();
  }

  private double speed() {
    return running <= cores ? 1 : cores / running;
  }

  private void updateProgress() {
    progress += (time.nowNanos() - updatedNanos) * speed();
    updatedNanos = time.nowNanos();
  }

  private void scheduleWakeUp() {
    if (running == 0) {
      return;
    }
    long untilFinish = (long) Math.ceil((first(byProgress).finalProgress - progress) / speed());
    long delay = Math.max(1, Math.min(untilFinish, first(byDeadline).deadlineNanos - updatedNanos));
    if (updatedNanos + delay < wakeUpNanos) {
      wakeUpNanos = updatedNanos + delay;
      time.after(delay, this::wakeUp);
    }
  }

  private void wakeUp() {
    if (time.nowNanos() != wakeUpNanos) {
      return;
    }
    wakeUpNanos = Long.MAX_VALUE;
    updateProgress();
    while (running > 0 && first(byProgress).finalProgress <= progress + 1) {
      end(byProgress.remove(), true);
    }
    while (running > 0 && first(byDeadline).deadlineNanos <= updatedNanos) {
      end(byDeadline.remove(), false);
    }
    scheduleWakeUp();
  }

  private void end(Job job, boolean finished) {
    job.ended = true;
    running--;
    job.listener.onEnd(finished);
  }

  /** Returns the first running job. Jobs that have ended are removed from a queue lazily. */
  private static Job first(Queue<Job> jobs) {
    while (jobs.element().ended) {
      jobs.remove();
    }
    return jobs.element();
  }
}
