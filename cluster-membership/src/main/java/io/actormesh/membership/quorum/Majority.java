package io.actormesh.membership.quorum;

import static java.util.Collections.min;

import com.typesafe.config.Config;
import io.actormesh.membership.NodeId;
import java.util.Collection;
import java.util.Comparator;

/**
 * Computes which side of a network partition survives under the configured split brain strategy.
 */
public final class Majority {

  /**
   * The strategy in which the larger side survives. In a tie, the side with the lowest address
   * survives.
   */
  public static final String KEEP_MAJORITY = "keep-majority";

  /** The strategy in which the side with at least a configured number of members survives. */
  public static final String STATIC_QUORUM = "static-quorum";

  /** The order of {@code host:port} addresses in which Pekko's resolver breaks a tie. */
  private static final Comparator<String> ADDRESSES =
      Comparator.comparing((String address) -> address.substring(0, address.lastIndexOf(':')))
          .thenComparingInt(
              address -> Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)));

  /** The order of nodes in which the first one breaks a tie. */
  public static final Comparator<NodeId> NODES =
      Comparator.comparing(NodeId::address, ADDRESSES).thenComparingLong(NodeId::incarnation);

  private final String strategy;
  private final int quorum;

  private Majority(String strategy, int quorum) {
    this.strategy = strategy;
    this.quorum = quorum;
  }

  /**
   * Creates an instance for the node's split brain strategy.
   *
   * @param resolver the {@code pekko.cluster.split-brain-resolver} section of the actor system's
   *     configuration
   */
  public static Majority of(Config resolver) {
    String strategy = resolver.getString("active-strategy");
    boolean isStaticQuorum = strategy.equals(STATIC_QUORUM);
    return new Majority(
        strategy, isStaticQuorum ? resolver.getInt("static-quorum.quorum-size") : 0);
  }

  /**
   * Returns whether the surviving side can be determined by counting members. Otherwise, a node
   * learns the outcome only when it is removed.
   */
  public boolean isCountBased() {
    return strategy.equals(KEEP_MAJORITY) || strategy.equals(STATIC_QUORUM);
  }

  public boolean isKeepMajority() {
    return strategy.equals(KEEP_MAJORITY);
  }

  /**
   * Returns whether the local side survives a partition from the remote side.
   *
   * @param local the addresses on the local side, in the format of {@link NodeId#address}
   * @return whether the local side survives; always false if the strategy is not count-based and
   *     the remote side is not empty
   */
  public boolean survives(Collection<String> local, Collection<String> remote) {
    boolean hasLowest =
        local.isEmpty()
            || remote.isEmpty()
            || ADDRESSES.compare(min(local, ADDRESSES), min(remote, ADDRESSES)) < 0;
    return survives(local.size(), remote.size(), hasLowest);
  }

  /**
   * Returns whether the local side survives, given the sizes of both sides.
   *
   * @param hasLowest whether the local side has the lowest address of both sides
   */
  public boolean survives(int local, int remote, boolean hasLowest) {
    return switch (strategy) {
      case KEEP_MAJORITY -> local == remote ? hasLowest : local > remote;
      case STATIC_QUORUM -> local >= quorum || remote == 0;
      default -> remote == 0;
    };
  }
}
