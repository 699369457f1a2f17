package io.actormesh.membership.formation.join;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.util.List;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.AddressFromURIString;

/**
 * The JSON response of a contact point, in the format of Pekko's Cluster Bootstrap.
 *
 * @param selfNode the cluster address of the responding node
 * @param seedNodes some members of its mesh, or none if it has not joined one
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record ContactReply(String selfNode, List<SeedNode> seedNodes) {

  /** A member of the responding node's mesh. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record SeedNode(String node, long nodeUid, String status, Set<String> roles) {}

  ContactReply {
    seedNodes = List.copyOf(seedNodes);
  }

  Address address() {
    return AddressFromURIString.parse(selfNode);
  }
}
