package io.actormesh.benchmarks.events;

import com.typesafe.config.ConfigFactory;
import io.actormesh.benchmarks.durable.EventStore;
import io.actormesh.benchmarks.events.Account.Balance;
import io.actormesh.benchmarks.events.Account.Deposit;
import io.actormesh.benchmarks.events.Account.Deposited;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Builds the node under test, which runs in the benchmark's JVM. */
final class AccountNode {

  private AccountNode() {}

  /** Returns a builder for a node that hosts and exposes the services of {@link Account}. */
  static MeshNodeBuilder builder(EventStore store, Map<String, Object> settings) {
    Map<String, Object> common =
        Map.of(
            "actormesh.cluster.port", 0,
            "actormesh.admin.port", 0,
            "actormesh.ingress.port", 0,
            "actormesh.state.url", store.url());
    MeshNodeBuilder builder =
        MeshNode.builder()
            .config(
                ConfigFactory.parseMap(settings)
                    .withFallback(ConfigFactory.parseMap(common))
                    .withFallback(ConfigFactory.load()));
    for (ServiceContract<Account.Command> service :
        List.of(Account.PLAIN, Account.CONSUMED, Account.TAGGED)) {
      builder
          .host(
              service,
              Placement.keyed("id").storing(Deposited.class),
              id -> new Account(service, id))
          .expose(
              service, http -> http.post("/" + service.name() + "/accounts/{id}", Deposit.class));
    }
    return builder;
  }

  /** Starts a node with default settings and one consumer of {@link Account#CONSUMED}. */
  static MeshNode start(EventStore store, Consumer<Deposited> handler) {
    return builder(store, Map.of())
        .consume(
            EventConsumer.fromNow("benchmark", Account.CONSUMED, Deposited.class),
            (event, clients) -> {
              handler.accept(event.value());
              return CompletableFuture.completedFuture(true);
            })
        .start();
  }

  static CompletionStage<Balance> deposit(ServiceClient<Account.Command> accounts, int key) {
    return accounts.ask(replyTo -> new Deposit(Integer.toString(key), 1, replyTo));
  }
}
