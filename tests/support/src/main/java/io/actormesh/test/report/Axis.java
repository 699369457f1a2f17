package io.actormesh.test.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;

/** A chart axis that starts and ends at a round number. */
record Axis(List<Double> ticks, boolean logarithmic) {

  private static final int MAX_LINEAR_STEPS = 7;
  private static final double[] ROUND_FACTORS = {1, 2, 5};

  /** Returns a linear axis that covers the range. */
  static Axis linear(double min, double max) {
    double step = roundUp((max > min ? max - min : 1) / MAX_LINEAR_STEPS);
    long first = (long) Math.floor(min / step + 1e-9);
    long last = Math.max(first + 1, (long) Math.ceil(max / step - 1e-9));
    List<Double> ticks = new ArrayList<>();
    for (long i = first; i <= last; i++) {
      ticks.add(i * step);
    }
    return new Axis(ticks, false);
  }

  /** Returns a logarithmic axis that covers the range, which must be positive. */
  static Axis logarithmic(double min, double max) {
    if (min <= 0) {
      throw new IllegalArgumentException("value on a log scale: " + min + " (expected: > 0)");
    }
    List<Double> ticks = new ArrayList<>();
    double tick = roundUp(min / 10);
    while (roundUp(tick * 1.1) <= min) {
      tick = roundUp(tick * 1.1);
    }
    ticks.add(tick);
    do {
      tick = roundUp(tick * 1.1);
      ticks.add(tick);
    } while (tick < max);
    return new Axis(ticks, true);
  }

  /** Returns the position of a value, from 0 at the first tick to 1 at the last. */
  double position(double value) {
    double start = scale(ticks.get(0));
    return (scale(value) - start) / (scale(ticks.get(ticks.size() - 1)) - start);
  }

  static String label(double tick) {
    return new BigDecimal(tick, new MathContext(6)).stripTrailingZeros().toPlainString();
  }

  private double scale(double value) {
    return logarithmic ? Math.log(value) : value;
  }

  /** Rounds up to 1, 2 or 5 times a power of ten. */
  private static double roundUp(double value) {
    double power = Math.pow(10, Math.floor(Math.log10(value)));
    for (double factor : ROUND_FACTORS) {
      if (factor * power >= value) {
        return factor * power;
      }
    }
    return 10 * power;
  }
}
