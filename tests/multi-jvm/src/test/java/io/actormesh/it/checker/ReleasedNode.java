package io.actormesh.it.checker;

import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;

/**
 * The application before it adopted consumers and idempotency keys. This class and {@link Account}
 * are also compiled against commit 74b6f80b, so they must use only the API of that commit.
 */
public final class ReleasedNode {

  private ReleasedNode() {}

  /** Starts a node that hosts and exposes the accounts. */
  public static void main(String[] args) {
    ServiceContract<Account.Command> accounts =
        ServiceContract.of("accounts", Account.Command.class);
    MeshNode.builder()
        .host(
            accounts,
            Placement.keyed("id").storing(Account.Deposited.class),
            id -> new Account(accounts, id))
        .expose(accounts)
        .start();
  }
}
