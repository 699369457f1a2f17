package io.actormesh.runtime.keyed;

import io.actormesh.router.keyed.HeldPartitions;
import io.actormesh.runtime.contract.ServiceContract;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A keyed service that a node hosts.
 *
 * @param field the message field that contains the key, or {@link HeldPartitions#NO_FIELD}
 * @param stored the types that the entities store
 * @param deduplicatesAll whether operations are deduplicated without a declaration
 * @param behavior creates the behavior of a key
 * @param probe creates a behavior whose clients have no side effects, for inspection
 */
public record KeyedDefinition<C>(
    ServiceContract<C> contract,
    String field,
    List<Class<?>> stored,
    boolean deduplicatesAll,
    Function<String, Behavior<C>> behavior,
    Function<String, Behavior<C>> probe) {

  public String name() {
    return contract.name();
  }

  public boolean stores() {
    return !stored.isEmpty();
  }
}
