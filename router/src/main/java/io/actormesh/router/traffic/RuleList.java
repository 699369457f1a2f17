package io.actormesh.router.traffic;

import io.actormesh.router.RoutedCall;
import java.util.AbstractList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An indexed list of rules, of which the first that matches a call applies. Immutable.
 *
 * @hidden
 */
@ApiStatus.Internal
public final class RuleList<T> extends AbstractList<T> {
  private final List<T> rules;
  private final Function<T, CallMatch> when;
  private final CallMatchIndex index;

  public RuleList(List<T> rules, Function<T, CallMatch> when) {
    this.rules = List.copyOf(rules);
    this.when = when;
    this.index = new CallMatchIndex(this.rules, when, rule -> Set.of());
  }

  /** Returns the first rule that matches a call, or null. */
  public @Nullable T firstMatch(RoutedCall call) {
    if (rules.isEmpty()) {
      return null;
    }
    for (int i = -1; (i = index.next(i + 1, call, null, List.of())) != CallMatchIndex.END; ) {
      if (when.apply(rules.get(i)).matches(call)) {
        return rules.get(i);
      }
    }
    return null;
  }

  @Override
  public T get(int position) {
    return rules.get(position);
  }

  @Override
  public int size() {
    return rules.size();
  }
}
