package io.actormesh.benchmarks.ledger;

import io.actormesh.benchmarks.application.HttpLoad;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One measurement.
 *
 * @param perSecond the rate of Poisson arrivals, or 0 for 32 requests in flight
 * @param commitDelayMicros the delay of each commit, which stands for a synchronous standby
 * @param drains whether one replica receives SIGTERM at the start
 */
record Load(
    String title,
    int firstAccount,
    int accounts,
    double writeShare,
    int perSecond,
    int seconds,
    int commitDelayMicros,
    boolean drains) {
  /** Returns the loads in the order in which each contender runs them. */
  static List<Load> all(int warmUpSeconds) {
    return List.of(
        new Load("Five accounts at 340/s, first 30 s", 1, 5, 0.97, 340, 30, 0, false),
        new Load("Warm-up", 1_000, 2_000, 0.7, 0, warmUpSeconds, 0, false),
        new Load("2,000 accounts, writes", 1_000, 2_000, 1, 0, 12, 0, false),
        new Load("2,000 accounts, 90% reads", 1_000, 2_000, 0.1, 0, 12, 0, false),
        new Load("Five accounts", 1, 5, 0.97, 0, 12, 0, false),
        new Load("Five accounts at 340/s", 1, 5, 0.97, 340, 15, 0, false),
        new Load("One account, 2 ms commits", 1, 1, 1, 0, 8, 2_000, false),
        new Load("New accounts, first 15 s", 10_000, 990_000, 1, 0, 15, 0, false),
        new Load("200/s while a replica drains", 1, 50, 0.97, 200, 15, 0, true));
  }

  HttpLoad.Result run(HttpLoad generator) throws IOException {
    return perSecond == 0
        ? generator.closedLoop(32, seconds)
        : generator.openLoop(perSecond, seconds, new SplittableRandom(1));
  }
}
