package io.actormesh.runtime.node;

import io.actormesh.router.keyed.HeldPartitions;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * The nodes on which a service runs: {@linkplain #everywhere every node} that hosts it, {@linkplain
 * #single one node}, or {@linkplain #keyed(String) one node for each key}. It also sets the labels
 * and the weight of the instances. All nodes that host a service must use the same kind of
 * placement. Immutable.
 */
public final class Placement {

  /** The maximum load balancing weight. */
  public static final int MAX_WEIGHT = 100;

  private static final Placement EVERYWHERE = new Placement(false, 1, Map.of());
  private static final Placement SINGLE = new Placement(true, 1, Map.of());

  private final boolean single;
  private final int weight;
  private final Map<String, String> labels;

  private Placement(boolean single, int weight, Map<String, String> labels) {
    this.single = single;
    this.weight = weight;
    this.labels = labels;
  }

  /**
   * Returns the default placement. Every node that hosts the service runs the number of instances
   * set by the service's policy.
   */
  public static Placement everywhere() {
    return EVERYWHERE;
  }

  /**
   * Returns the placement of a singleton service. At most one instance runs in the mesh, on the
   * oldest of the nodes that host the service. Another node takes over when that node leaves or is
   * removed. The number of instances in the service's policy is ignored.
   *
   * <p>While the singleton is moving, calls wait on the calling node, up to {@code
   * throttle.moving-calls} calls per node. A call fails with {@code MESH-MOVING} if its deadline
   * expires first, and with {@code MESH-MOVING-LIMIT} if the limit is exceeded. No calls are lost
   * when a node leaves gracefully. The instance's in-memory state is not transferred.
   *
   * <p>A node that loses contact with the majority stops its instance before the majority starts a
   * new one. However, a suspended process can still complete an operation after it resumes. Protect
   * writes that must never happen twice in the data store itself, for example with optimistic
   * locking.
   */
  public static Placement single() {
    return SINGLE;
  }

  /**
   * Returns the placement of a keyed service, which has one actor (entity) per key, such as a cart,
   * an account or a device. Each entity runs on one node at a time. It is created by the first call
   * for its key, on the node that owns the key, and is passivated when idle. A {@link
   * DurableEntity} stores its state, and recovers it after a passivation or a move:
   *
   * <pre>{@code
   * .host(CartEntity.ENTITY, Placement.keyed("cartId"))
   * }</pre>
   *
   * <p>An entity can also be any behavior, which is created from the key. It then loses its state,
   * unless it is a Pekko Persistence behavior, such as an {@code EventSourcedBehavior}:
   *
   * <pre>{@code
   * .host(Cart.CONTRACT, Placement.keyed("cartId"), cartId -> Cart.create(cartId))
   * }</pre>
   *
   * <p>The node does not start if a message lacks the key component. A call fails with {@code
   * MESH-BAD-REQUEST} if its key is missing, empty or longer than 200 characters, contains U+0000
   * or an unpaired surrogate, or differs from the key that it passes to {@code forKey}. So does a
   * call with {@code forKey} to a service that is not keyed.
   *
   * @param field the name of the record component that contains the key in every message of the
   *     service. The key must be a string, an integer, a UUID or an enum constant. Use a path such
   *     as {@code customer.id} for a component of a nested record.
   */
  public static KeyedPlacement keyed(String field) {
    return new KeyedPlacement(field);
  }

  /**
   * Returns the placement of a keyed service whose messages do not contain the key, as is usual
   * with Pekko Cluster Sharding. Callers pass the key with {@link
   * io.actormesh.runtime.client.ServiceClient#forKey}. In all other respects, the service behaves
   * as described for {@link #keyed(String)}.
   *
   * <pre>{@code
   * .host(Cart.CONTRACT, Placement.keyed(), cartId -> Cart.create(cartId))
   *
   * client.forKey("cart-1").ask(Cart.Show::new)
   * }</pre>
   */
  public static KeyedPlacement keyed() {
    return new KeyedPlacement(HeldPartitions.NO_FIELD);
  }

  /**
   * Returns a copy of this placement with the given load balancing weight, which is relative to the
   * other instances of the service. The default is 1. An instance with weight 0 receives calls only
   * if no other instance is available. The {@code actormesh.node.hosted} settings override this
   * weight, and {@link MeshNode#weight} changes it at run time.
   *
   * @param newWeight the weight, from 0 to {@value #MAX_WEIGHT}
   */
  public Placement weighing(int newWeight) {
    return new Placement(single, requireWeight(newWeight), labels);
  }

  /**
   * Returns a copy of this placement that adds a label to the service's instances, in addition to
   * the node's labels. Groups and routing rules select instances by label. The {@code
   * actormesh.node.hosted} settings override this label.
   */
  public Placement labelled(String name, String value) {
    Map<String, String> newLabels = new TreeMap<>(labels);
    newLabels.put(name, value);
    return new Placement(single, weight, Collections.unmodifiableMap(newLabels));
  }

  /**
   * Returns a placement on every node, with labels.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static Placement everywhereWith(Map<String, String> labels) {
    return new Placement(false, 1, labels);
  }

  /**
   * Returns the weight if it is in range.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public static int requireWeight(int weight) {
    if (weight < 0 || weight > MAX_WEIGHT) {
      throw new IllegalArgumentException(
          "weight: " + weight + " (expected: 0 to " + MAX_WEIGHT + ")");
    }
    return weight;
  }

  /**
   * Returns whether the service is a singleton.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public boolean isSingle() {
    return single;
  }

  /**
   * Returns the load balancing weight.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public int weight() {
    return weight;
  }

  /**
   * Returns the labels of the instances.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Map<String, String> labels() {
    return labels;
  }

  @Override
  public String toString() {
    return single ? "single" : "everywhere";
  }
}
