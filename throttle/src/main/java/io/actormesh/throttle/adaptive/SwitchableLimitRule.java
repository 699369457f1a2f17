package io.actormesh.throttle.adaptive;

import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * A limit rule whose algorithm can be changed at run time.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class SwitchableLimitRule implements LimitRule {

  private final Supplier<LimitAlgorithm> algorithm;
  private LimitAlgorithm current = LimitAlgorithm.ADAPTIVE;
  private LimitRule rule = current.newRule(false);

  /**
   * Creates a rule that delegates to the currently selected algorithm.
   *
   * @param algorithm supplies the algorithm; called after each window
   */
  public SwitchableLimitRule(Supplier<LimitAlgorithm> algorithm) {
    this.algorithm = algorithm;
  }

  @Override
  public double next(double limit, Window window) {
    LimitAlgorithm selected = algorithm.get();
    if (selected == current) {
      return rule.next(limit, window);
    }
    current = selected;
    rule = selected.newRule(window.count() > 0);
    return selected.initialLimit(window);
  }

  @Override
  public double late(double limit, int maxTimelyRequests) {
    return rule.late(limit, maxTimelyRequests);
  }
}
