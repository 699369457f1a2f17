package io.actormesh.runtime.entity.verify;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.runtime.entity.verify.VerificationPage.Result;
import io.actormesh.runtime.state.StoredSnapshots.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A verification that works only while its caller waits for a page. Each page arrives within {@link
 * #PAGE_TIME}, even if a step takes longer. Thread-safe.
 */
final class VerificationRun implements EntityVerifier.Progress {

  static final Duration PAGE_TIME = Duration.ofSeconds(2);

  /** The number of characters at which a page ends, so that it fits into one cluster message. */
  private static final int MAX_PAGE_CHARS = 32 * 1024;

  private final VerifiedService service;
  private final EntityVerifier verifier;
  private final boolean allKeys;

  @GuardedBy("this") private final List<Result> results = new ArrayList<>();

  @GuardedBy("this") private VerificationCursor cursor;

  @GuardedBy("this") private CompletableFuture<VerificationPage> page = new CompletableFuture<>();

  @GuardedBy("this") private long requestedPage = -1;

  @GuardedBy("this") private String after;

  @GuardedBy("this") private int equal;

  @GuardedBy("this") private int chars;

  @GuardedBy("this") private boolean stepping;

  @GuardedBy("this") private boolean ended;

  VerificationRun(
      VerifiedService service, SnapshotFindings findings, String key, VerificationCursor start) {
    this.service = service;
    this.allKeys = key.isEmpty();
    this.cursor = start;
    this.after = start.after();
    this.verifier = new EntityVerifier(service, findings, key, after, this);
  }

  /** Returns a page. A repeated request gets the same page, so a lost reply loses no result. */
  synchronized CompletionStage<VerificationPage> page(long number) {
    if (number > requestedPage || page.isCompletedExceptionally()) {
      requestedPage = number;
      CompletableFuture<VerificationPage> requested = new CompletableFuture<>();
      page = requested;
      var timer = service.timers().schedule(PAGE_TIME, () -> send(requested));
      var unused = requested.whenComplete((sent, failure) -> timer.cancel());
      proceed();
    }
    return page;
  }

  private synchronized void proceed() {
    if (ended || chars >= MAX_PAGE_CHARS) {
      send(page);
    } else if (!stepping && !page.isDone()) {
      stepping = true;
      var unused =
          CompletableFuture.supplyAsync(verifier::step, service.blocking())
              .thenCompose(step -> step)
              .whenCompleteAsync((done, failure) -> onStep(failure), service.blocking());
    }
  }

  private synchronized void onStep(@Nullable Throwable failure) {
    stepping = false;
    if (failure == null) {
      proceed();
    } else {
      page.completeExceptionally(failure);
    }
  }

  private synchronized void send(CompletableFuture<VerificationPage> requested) {
    if (!requested.isDone()) {
      cursor = new VerificationCursor(cursor.address(), cursor.run(), requestedPage + 1, after);
      VerificationPage next =
          new VerificationPage(equal, List.copyOf(results), ended ? "" : cursor.text());
      results.clear();
      equal = 0;
      chars = 0;
      requested.complete(next);
    }
  }

  @Override
  public synchronized void onKey(String key, Outcome outcome, @Nullable Result result) {
    after = key;
    ended = !allKeys;
    if (result != null) {
      results.add(result);
      chars += key.length() + result.detail().length();
    } else if (outcome == Outcome.EQUAL) {
      equal++;
    }
  }

  @Override
  public synchronized void onEnd() {
    ended = true;
  }
}
