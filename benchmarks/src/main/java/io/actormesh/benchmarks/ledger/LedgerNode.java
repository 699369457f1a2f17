package io.actormesh.benchmarks.ledger;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;

/** A node that hosts the accounts. Its argument is {@code functions} or {@code behavior}. */
public final class LedgerNode {
  private LedgerNode() {}

  public static void main(String[] arguments) {
    MeshNodeBuilder node =
        MeshNode.builder()
            .config(
                ConfigFactory.parseString(
                    "actormesh.ingress.access.rules = [{ allow = [anyone], routes = [\"*\"] }]"));
    if (arguments[0].equals("functions")) {
      node.host(Account.FUNCTIONS, Placement.keyed("id"));
    } else {
      node.host(
          Account.CONTRACT,
          Placement.keyed("id").storing(Account.Entry.class, Account.Statement.class),
          AccountBehavior::new);
    }
    node.expose(
            Account.CONTRACT,
            http ->
                http.post("/accounts/{id}", Account.Post.class)
                    .get("/accounts/{id}", Account.Read.class))
        .start();
  }
}
