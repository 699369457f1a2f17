package io.actormesh.runtime.node.network;

import io.actormesh.membership.Member;
import io.actormesh.membership.NodeId;
import io.actormesh.membership.cluster.Membership;
import io.actormesh.runtime.link.MembershipGate;
import java.util.Optional;
import java.util.function.Supplier;

/** A gate that accepts links only from cluster members and their guests. */
final class MemberAdmission implements MembershipGate {

  private final Supplier<Optional<Membership>> membership;

  MemberAdmission(Supplier<Optional<Membership>> membership) {
    this.membership = membership;
  }

  @Override
  public CallerStatus memberStatus(String nodeAddress, long incarnation) {
    NodeId caller = new NodeId(nodeAddress, incarnation);
    return membership
        .get()
        .map(Membership::peers)
        .map(
            view -> {
              if (view.member(caller).isPresent()) {
                return CallerStatus.KNOWN;
              }
              boolean addressKnown =
                  view.members().stream().anyMatch(member -> sameAddress(member, caller));
              return addressKnown ? CallerStatus.WRONG_INCARNATION : CallerStatus.NOT_YET;
            })
        .orElse(CallerStatus.NOT_YET);
  }

  private static boolean sameAddress(Member member, NodeId caller) {
    return member.id().address().equals(caller.address());
  }
}
