package io.actormesh.membership.cluster;

import io.actormesh.membership.Member;
import io.actormesh.membership.MemberStatus;
import io.actormesh.membership.NodeId;
import java.time.Instant;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.pekko.actor.Address;
import org.apache.pekko.cluster.UniqueAddress;

/** Converts Pekko's member types to the corresponding types of this module. */
final class MemberConverter {

  private MemberConverter() {}

  static NodeId id(org.apache.pekko.cluster.Member member) {
    return id(member.uniqueAddress());
  }

  static NodeId id(UniqueAddress node) {
    return new NodeId(hostPort(node.address()), node.longUid());
  }

  /** Formats the address as {@code host:port}, the format of {@link NodeId#address}. */
  static String hostPort(Address address) {
    return address.getHost().orElse("") + ":" + address.getPort().orElse(0);
  }

  static Member member(org.apache.pekko.cluster.Member member, Instant now) {
    return new Member(
        id(member), status(member), true, now, member.appVersion().version(), roles(member));
  }

  /** Returns the member's roles, excluding the role that Pekko adds for the data center. */
  private static Set<String> roles(org.apache.pekko.cluster.Member member) {
    return member.getRoles().stream()
        .filter(role -> !role.startsWith("dc-"))
        .collect(Collectors.toUnmodifiableSet());
  }

  static MemberStatus status(org.apache.pekko.cluster.Member member) {
    return switch (member.status().toString()) {
      case "Joining" -> MemberStatus.JOINING;
      case "WeaklyUp" -> MemberStatus.WEAKLY_UP;
      case "Leaving" -> MemberStatus.LEAVING;
      case "Exiting" -> MemberStatus.EXITING;
      case "Down", "Removed" -> MemberStatus.DOWN;
      // This covers Up and the two states that precede a full cluster shutdown, during which
      // members keep working until they are instructed to leave.
      default -> MemberStatus.UP;
    };
  }
}
