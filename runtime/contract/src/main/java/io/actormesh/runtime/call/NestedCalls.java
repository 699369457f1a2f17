package io.actormesh.runtime.call;

import java.util.Set;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The state that the nested calls of one parent share: their delivery, and the calls that can
 * explain why the parent has no reply, which are those in flight and the last one that failed. This
 * class is thread-safe. Only the nested calls of one parent share its lock.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class NestedCalls {

  /**
   * A nested call. The calls in flight form a doubly linked list, in the order of their start.
   *
   * @hidden
   */
  public static final class Entry {
    private final String service;
    private final String operation;
    private final long startedNanos;
    private @Nullable Entry previous;
    private @Nullable Entry next;

    private Entry(String service, String operation, long startedNanos) {
      this.service = service;
      this.operation = operation;
      this.startedNanos = startedNanos;
    }

    private String describe(String state) {
      return "its call to " + service + "/" + operation + " " + state;
    }
  }

  /**
   * A description of the nested calls.
   *
   * @param text the targets and the error code. It has no error message, because the ingress shows
   *     it to external clients
   * @param sinceNanos the earliest start of a described call
   * @hidden
   */
  public record Summary(String text, long sinceNanos) {}

  private final @Nullable DeliveryContext delivery;
  private final @Nullable UploadClock upload;
  private final @Nullable CallGuard guard;
  private @Nullable Entry first;
  private @Nullable Entry last;
  private @Nullable Entry failed;
  private @Nullable String failureCode;

  /**
   * Creates the state of a parent without nested calls.
   *
   * @param delivery the value from which nested calls derive their idempotency keys, or null unless
   *     the parent handles an event or a topic message
   */
  public NestedCalls(@Nullable DeliveryContext delivery) {
    this(delivery, null);
  }

  /** Creates the state of a parent whose request stream, if it has one, postpones its deadline. */
  public NestedCalls(@Nullable DeliveryContext delivery, @Nullable UploadClock upload) {
    this(delivery, upload, null);
  }

  /** Creates the state of a parent whose nested calls must pass a guard, if one is given. */
  public NestedCalls(
      @Nullable DeliveryContext delivery, @Nullable UploadClock upload, @Nullable CallGuard guard) {
    this.delivery = delivery;
    this.upload = upload;
    this.guard = guard;
  }

  /** Returns the guard of the nested calls, or null. Their own nested calls do not inherit it. */
  public @Nullable CallGuard guard() {
    return guard;
  }

  @Nullable UploadClock upload() {
    return upload;
  }

  @Nullable DeliveryContext delivery() {
    return delivery;
  }

  /** Records the start of a call. The result must be passed to {@link #onCompleted} once. */
  public synchronized Entry onStarted(String service, String operation, long nowNanos) {
    Entry entry = new Entry(service, operation, nowNanos);
    entry.previous = last;
    if (last == null) {
      first = entry;
    } else {
      last.next = entry;
    }
    last = entry;
    return entry;
  }

  /**
   * Records the completion of a call.
   *
   * @param code the error code, or null if the call has not failed
   */
  public synchronized void onCompleted(Entry entry, @Nullable String code) {
    if (entry.previous == null) {
      first = entry.next;
    } else {
      entry.previous.next = entry.next;
    }
    if (entry.next == null) {
      last = entry.previous;
    } else {
      entry.next.previous = entry.previous;
    }
    entry.previous = null;
    entry.next = null;
    if (code != null) {
      failed = entry;
      failureCode = code;
    }
  }

  /**
   * Adds the services of the calls in flight to a set, and returns whether there is such a call.
   */
  public synchronized boolean addAwaitedServices(Set<String> services) {
    for (Entry entry = first; entry != null; entry = entry.next) {
      services.add(entry.service);
    }
    return first != null;
  }

  /** Describes the last failure and the oldest call in flight. Returns null if neither exists. */
  public synchronized @Nullable Summary summary() {
    if (failed == null) {
      return first == null
          ? null
          : new Summary(first.describe("was in flight"), first.startedNanos);
    }
    String failure = failed.describe("failed with " + failureCode);
    return first == null
        ? new Summary(failure, failed.startedNanos)
        : new Summary(
            failure + ", and " + first.describe("was in flight"),
            first.startedNanos - failed.startedNanos < 0
                ? first.startedNanos
                : failed.startedNanos);
  }
}
