package io.actormesh.runtime.replay;

import static java.util.Objects.requireNonNull;

import io.actormesh.runtime.call.IdempotencyKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * Identifies the calls that one attempt makes to one operation of one entity. Not thread-safe.
 *
 * <p>The first unnamed call of a workflow's action has the name of its step. Hosts have stored the
 * keys of running instances under that name, and it allows the message to change between attempts.
 * The later calls are numbered like those of a consumer.
 */
final class TargetCalls {
  private final DeliveryScope scope;
  private final String target;

  /** Whether the target is an entity, which may deduplicate calls without a declaration. */
  private final boolean keyed;

  private final Map<String, ScopedCall> named = new HashMap<>();
  private final Map<String, ScopedCall> lastByContent = new HashMap<>();
  private int unnamed;

  /**
   * The key that the first unnamed call of a workflow's action has received, or an empty string.
   */
  private String implicitKey = "";

  TargetCalls(DeliveryScope scope, String target, boolean keyed) {
    this.keyed = keyed;
    this.scope = scope;
    this.target = target;
  }

  void identify(ScopedCall call) {
    String content = call.content.hashText();
    ScopedCall equal = lastByContent.get(content);
    int occurrence = equal == null ? 1 : requireNonNull(equal.tag).occurrence() + 1;
    if (call.implicit && !takesImplicitName(call)) {
      call.step = null;
    }
    if (call.explicitKey != null || call.step != null) {
      identifyNamed(call, occurrence);
      if (call.implicit) {
        implicitKey = requireNonNull(call.key);
        lastByContent.put(content, call);
      }
      return;
    }
    lastByContent.put(content, call);
    if (equal != null && equal.unanswered && call.content.repeats(equal.content)) {
      call.key = equal.key;
      call.tag = equal.tag;
    } else {
      call.key = IdempotencyKeys.forDelivery(scope.id(), ++unnamed);
      call.tag = tag(call, content + " " + occurrence, unnamed, occurrence);
    }
  }

  private boolean takesImplicitName(ScopedCall call) {
    // A retry that skipped one idempotent call and repeated the others would change their order.
    return !(keyed && call.repeatable) && !named.containsKey(stepKey(requireNonNull(call.step)));
  }

  private String stepKey(String step) {
    return IdempotencyKeys.forStep(scope.id(), DerivedIds.of(step).toString());
  }

  private void identifyNamed(ScopedCall call, int occurrence) {
    int position = unnamed + 1;
    String key = call.explicitKey;
    String step = call.step;
    if (key == null && requireNonNull(step).startsWith("#")) {
      int number = Integer.parseInt(step.substring(1));
      unnamed = Math.max(unnamed, number);
      position = 0;
      key = IdempotencyKeys.forDelivery(scope.id(), number);
    } else if (key == null) {

      key = stepKey(requireNonNull(step));
    }
    call.firstWithName = named.putIfAbsent(key, call);
    call.target = target;
    call.key = key;
    call.tag = tag(call, key, position, occurrence);
  }

  private DeliveryTag tag(ScopedCall call, String identity, int position, int occurrence) {
    UUID id = DerivedIds.of(scope.id(), target, identity);
    DeliveryTag parent = scope.parent();
    return new DeliveryTag(
        call.deduplicated || keyed ? scope.id() : id.toString(),
        scope.attempt(),
        parent == null ? (int) id.getLeastSignificantBits() : parent.call(),
        parent != null,
        call.step != null || call.explicitKey != null,
        position,
        occurrence,
        unnamedId(call, occurrence),
        call.content);
  }

  private String unnamedId(ScopedCall call, int occurrence) {
    DeliveryTag parent = scope.parent();
    if (call.deduplicated || keyed) {
      if (call.implicit) {
        return implicitKey;
      }
      return parent == null || parent.unnamedId().isEmpty()
          ? ""
          : DerivedIds.of(parent.unnamedId()).toString();
    }
    return call.step == null
        ? ""
        : DerivedIds.of(scope.id(), target, call.content.hashText() + " " + occurrence).toString();
  }

  /**
   * Returns whether a call has the message of an earlier one, or retries it with the current time.
   */
  static boolean isSame(ScopedCall call, ScopedCall earlier) {
    return call.content.repeats(earlier.content)
        && (earlier.error != null
            || call.content.timestamps().equals(earlier.content.timestamps()));
  }
}
