package io.actormesh.membership.formation.rule;

import io.actormesh.membership.MembershipException;
import io.actormesh.membership.formation.settings.HostPort;
import java.util.List;

/** Thrown when a node does not become a member within the join timeout, or stops while joining. */
public final class JoinFailedException extends MembershipException {

  private static final long serialVersionUID = 1L;

  private final transient List<HostPort> tried;

  public JoinFailedException(String problem, String fix, List<HostPort> tried) {
    super(problem, fix);
    this.tried = List.copyOf(tried);
  }

  /**
   * Returns the contact points that were tried most recently, or an empty list if none were found.
   */
  public List<HostPort> tried() {
    return tried;
  }
}
