package io.actormesh.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The rules for demand, cancellation and termination that every publisher of the data plane
 * follows. A publisher may combine elements, so the tests compare the concatenated text.
 *
 * @param <T> the element type
 */
public abstract class PublisherContract<T> {

  private final List<String> signals = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();

  /** Creates the publisher. */
  protected abstract Flow.Publisher<T> open() throws Exception;

  /** Passes an element to the publisher's source. */
  protected abstract void emit(String text) throws Exception;

  /** Ends the publisher's source. */
  protected abstract void end(boolean normally) throws Exception;

  /** Returns the text of an element, and releases the element. */
  protected abstract String read(T element);

  /** Returns whether the source has noticed a cancellation. */
  protected abstract boolean isReleased();

  /** Returns the signal that the subscriber receives if the source fails. */
  protected String signalOfFailure() {
    return "!";
  }

  /** Runs the tasks that wait for an event loop that the test controls. */
  protected void runTasks() {}

  @BeforeEach
  void subscribe() throws Exception {
    open().subscribe(new Reader());
    awaitThat(subscription::isDone);
  }

  @Test
  void elementsWaitForDemand() throws Exception {
    readFirst(1);
    emit("b");
    assertQuiet("a");
    request(1);
    awaitSignals("ab");
  }

  @Test
  void demandDoesNotOverflow() throws Exception {
    request(Long.MAX_VALUE);
    readFirst(Long.MAX_VALUE);
    emit("b");
    awaitSignals("ab");
  }

  @Test
  void completionFollowsTheLastElementOnce() throws Exception {
    readFirst(1);
    emit("b");
    end(true);
    assertQuiet("a");
    request(2);
    awaitSignals("ab.");
    request(1);
    assertQuiet("ab.");
  }

  @Test
  void failureNeedsNoDemand() throws Exception {
    readFirst(1);
    end(false);
    awaitSignals("a" + signalOfFailure());
    request(1);
    assertQuiet("a" + signalOfFailure());
  }

  @Test
  void cancellationReleasesTheSourceAndEndsTheSignals() throws Exception {
    readFirst(1);
    emit("b");
    subscription.get(1, TimeUnit.SECONDS).cancel();
    awaitThat(this::isReleased);
    request(1);
    assertQuiet("a");
  }

  private void readFirst(long demand) throws Exception {
    request(demand);
    emit("a");
    awaitSignals("a");
  }

  private void request(long count) throws Exception {
    subscription.get(1, TimeUnit.SECONDS).request(count);
    runTasks();
  }

  private void awaitSignals(String expected) {
    awaitThat(() -> String.join("", signals).length() >= expected.length());
    assertThat(String.join("", signals)).isEqualTo(expected);
  }

  private void assertQuiet(String expected) {
    runTasks();
    await()
        .during(Duration.ofMillis(30))
        .pollInterval(Duration.ofMillis(10))
        .untilAsserted(() -> assertThat(String.join("", signals)).isEqualTo(expected));
  }

  private void awaitThat(BooleanSupplier condition) {
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(2))
        .until(
            () -> {
              runTasks();
              return condition.getAsBoolean();
            });
  }

  private final class Reader implements Flow.Subscriber<T> {
    @Override
    public void onSubscribe(Flow.Subscription value) {
      subscription.complete(value);
    }

    @Override
    public void onNext(T element) {
      signals.add(read(element));
    }

    @Override
    public void onError(Throwable failure) {
      signals.add("!");
    }

    @Override
    public void onComplete() {
      signals.add(".");
    }
  }
}
