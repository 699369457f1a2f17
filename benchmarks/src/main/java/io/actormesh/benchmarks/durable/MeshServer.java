package io.actormesh.benchmarks.durable;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.Placement;
import java.util.Map;

/** A node with default settings that hosts accounts. Its argument is the JDBC URL. */
public final class MeshServer {

  private static final ServiceContract<Account.Command> CONTRACT =
      ServiceContract.of("accounts", Account.Command.class);

  private MeshServer() {}

  public static void main(String[] arguments) {
    Map<String, Object> settings =
        Map.of(
            "actormesh.cluster.port", 0,
            "actormesh.admin.port", 0,
            "actormesh.ingress.port", 0,
            "actormesh.state.url", arguments[0]);
    MeshNode node =
        MeshNode.builder()
            .config(ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()))
            .host(CONTRACT, Placement.keyed("id").storing(Account.Deposited.class), Account::new)
            .expose(CONTRACT, http -> http.post("/accounts/{id}", Account.Deposit.class))
            .start();
    System.out.println("ready " + node.httpPort().orElseThrow());
  }
}
