package io.actormesh.runtime.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.link.Sampler.Next;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SamplerTest {

  private static final Duration WAIT = Duration.ofSeconds(30);

  private final AtomicInteger checks = new AtomicInteger();
  private final CompletableFuture<Integer> result = new CompletableFuture<>();

  private Next countCheck() {
    checks.incrementAndGet();
    return Next.WHEN_ARMED;
  }

  @Test
  void workThatArmsLaterSharesOneCheck() {
    try (Sampler sampler = new Sampler(this::countCheck);
        Sampler observer =
            new Sampler(
                () -> {
                  result.complete(checks.get());
                  return Next.WHEN_ARMED;
                })) {
      // On the sampler's thread, no check can run between the calls.
      sampler.schedule(
          () -> {
            for (int i = 0; i < 100; i++) {
              sampler.armLater();
            }
            observer.armLater();
          });

      assertThat(result).succeedsWithin(WAIT).isEqualTo(1);
      assertThat(sampler.armed()).isFalse();
    }
  }

  @Test
  void laterCheckThatFindsWorkContinuesAtEveryTick() {
    try (Sampler sampler =
        new Sampler(
            () -> {
              if (checks.incrementAndGet() == 3) {
                result.complete(3);
              }
              return Next.TICK;
            })) {
      sampler.armLater();

      assertThat(result).succeedsWithin(WAIT);
      assertThat(sampler.armed()).isTrue();
    }
  }
}
