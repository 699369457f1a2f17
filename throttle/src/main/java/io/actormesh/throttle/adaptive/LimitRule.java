package io.actormesh.throttle.adaptive;

/**
 * An algorithm that computes the next concurrency limit from a window of samples. A rule is called
 * by one thread at a time and may keep state between calls.
 */
public interface LimitRule {

  /**
   * Returns the next limit. {@link AdaptiveLimit} clamps the result to its bounds.
   *
   * @param limit the current limit, including its fractional part
   * @param window the samples collected under the current limit
   */
  double next(double limit, Window window);

  /**
   * Returns the next limit when more requests are in flight than can complete before their
   * deadlines. The default implementation returns the current limit.
   *
   * @param maxTimelyRequests the number of requests that can complete before their deadlines
   */
  default double late(double limit, int maxTimelyRequests) {
    return limit;
  }
}
