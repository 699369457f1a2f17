package io.actormesh.runtime.keyed;

import io.actormesh.runtime.fault.FaultSource;
import io.actormesh.runtime.host.instance.Instance;
import io.actormesh.runtime.keyed.dedup.Deduplication;
import io.actormesh.runtime.link.Refusal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The behavior and the options of a keyed service's entities.
 *
 * @param behavior creates the behavior of the actor for a given key
 * @param deduplication the state of the deduplicated operations, or null if there are none
 * @param faults the faults of the test kit, or null on any other node and for entities that are not
 *     persistent
 * @param limits the node's limits, or null for entities that are not persistent
 * @param gate returns the rejection for all new calls, or null while the entities may run them
 */
public record EntityDefinition<C>(
    Function<String, Behavior<C>> behavior,
    @Nullable Deduplication deduplication,
    @Nullable FaultSource faults,
    @Nullable DurableLimits limits,
    Supplier<@Nullable Refusal> gate) {

  private static final Props PROPS =
      DispatcherSelector.sameAsParent().withMailboxFromConfig(KeyMailbox.PATH);

  KeyInterceptor<C> interceptor(Instance<C> instance, String key) {
    return deduplication == null
        ? new KeyInterceptor<>(instance, key)
        : new DeduplicatingInterceptor<>(instance, key, deduplication);
  }

  /** Starts and watches the actor of a key. */
  ActorRef<Delivery<C>> spawn(ActorContext<?> parent, String key, KeyInterceptor<C> interceptor) {
    Behavior<Delivery<C>> intercepted =
        Behaviors.<Object, C>intercept(
                () -> interceptor, Behaviors.setup(context -> behavior.apply(key)))
            .narrow();
    ActorRef<Delivery<C>> ref =
        parent.spawn(intercepted, URLEncoder.encode(key, StandardCharsets.UTF_8), PROPS);
    parent.watch(ref);
    return ref;
  }
}
