package io.actormesh.runtime.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

import java.util.List;
import org.junit.jupiter.api.Test;

class InnerClassesTest {

  static final class Meter {
    int rate = 2;

    final class Reading {
      final int units;

      Reading(int units) {
        // For release 25, the compiler adds this check to every inner class.
        requireNonNull(Meter.this);
        this.units = units;
      }

      int price() {
        return units * rate;
      }
    }
  }

  @Test
  void constructorGetsEnclosingInstanceThatCannotBeUsedLater() {
    CompositeShape shape =
        (CompositeShape) StoredType.of("meter", List.of(Meter.Reading.class)).get(0).shape();

    Meter.Reading reading = (Meter.Reading) shape.create(new Object[] {7});

    assertThat(reading.units).isEqualTo(7);
    assertThatNullPointerException().isThrownBy(reading::price);
  }
}
