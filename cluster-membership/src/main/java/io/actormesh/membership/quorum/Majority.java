package io.actormesh.membership.quorum;

import com.typesafe.config.Config;
import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.MembershipView;
import io.actormesh.membership.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;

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

  private static final Comparator<Address> ADDRESSES =
      org.apache.pekko.cluster.Member.addressOrdering();

  /** The statuses of members that count toward a majority. */
  private static final Set<MemberStatus> VOTERS = Set.of(MemberStatus.UP, MemberStatus.LEAVING);

  /**
   * The statuses of members that the other side of a partition may count toward its majority. They
   * include joining members, because the other side may already have moved them to up.
   */
  private static final Set<MemberStatus> POSSIBLE_VOTERS =
      Set.of(MemberStatus.JOINING, MemberStatus.WEAKLY_UP, MemberStatus.UP, MemberStatus.LEAVING);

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

  /**
   * Returns whether the local side survives a partition from the remote side.
   *
   * @param local the addresses on the local side, in the format of {@link
   *     io.actormesh.membership.NodeId#address}
   * @return whether the local side survives; always false if the strategy is not count-based and
   *     the remote side is not empty
   */
  public boolean survives(Collection<String> local, Collection<String> remote) {
    return switch (strategy) {
      case KEEP_MAJORITY -> isLarger(local, remote);
      case STATIC_QUORUM -> local.size() >= quorum || remote.isEmpty();
      default -> remote.isEmpty();
    };
  }

  /**
   * Returns how many of the leading members must side with this node for that side to survive. The
   * result exceeds the size of the list if even all members are not enough, and is 1 if the
   * strategy is not count-based.
   */
  public int neededOf(NodeId self, List<Member> others) {
    if (!isCountBased()) {
      return 1;
    }
    List<String> all = new ArrayList<>(List.of(self.address()));
    others.forEach(other -> all.add(other.id().address()));
    int local = 1;
    while (local <= all.size()
        && !survives(all.subList(0, local), all.subList(local, all.size()))) {
      local++;
    }
    return local - 1;
  }

  /**
   * Returns whether this node is on the surviving side. Always true if the strategy is not
   * {@linkplain #isCountBased count-based}.
   */
  public boolean hasMajority(MembershipView view) {
    return !isCountBased() || survives(members(view, true, VOTERS), members(view, false, VOTERS));
  }

  /**
   * Returns whether this node is on the surviving side even in the worst case, in which all joining
   * members on the other side have moved to up and all leaving members on this side have left.
   *
   * @param inContact tests whether the member with an address is known to be on this side. In a
   *     large cluster, members on the other side appear reachable until this side monitors them
   */
  public boolean hasCertainMajority(MembershipView view, Predicate<String> inContact) {
    List<String> local = members(view, true, Set.of(MemberStatus.UP));
    List<String> remote = new ArrayList<>(members(view, false, POSSIBLE_VOTERS));
    members(view, true, POSSIBLE_VOTERS).stream().filter(inContact.negate()).forEach(remote::add);
    return !isCountBased() || survives(local.stream().filter(inContact).toList(), remote);
  }

  private static boolean isLarger(Collection<String> local, Collection<String> remote) {
    return local.size() == remote.size()
        ? local.isEmpty() || ADDRESSES.compare(lowest(local), lowest(remote)) < 0
        : local.size() > remote.size();
  }

  private static Address lowest(Collection<String> addresses) {
    return addresses.stream().map(Majority::parseAddress).min(ADDRESSES).orElseThrow();
  }

  private static Address parseAddress(String address) {
    return AddressFromURIString.apply("pekko://mesh@" + address);
  }

  private static List<String> members(
      MembershipView view, boolean reachable, Set<MemberStatus> statuses) {
    return view.members().stream()
        .filter(member -> statuses.contains(member.status()))
        .filter(member -> isReachable(member, view) == reachable)
        .map(member -> member.id().address())
        .toList();
  }

  private static boolean isReachable(Member member, MembershipView view) {
    return member.reachable() || member.id().equals(view.self());
  }
}
