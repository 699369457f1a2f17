package io.actormesh.samples.resilience;

import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNode;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * Demonstrates failover with four nodes in one process. Three nodes host a service. The fourth node
 * calls the service and prints the outcomes while the hosting nodes drain, fail and crash.
 */
public final class ResilienceApp {

  static final ServiceContract<Command> CONTRACT = ServiceContract.of("oracle", Command.class);

  sealed interface Command {}

  record Ask(ActorRef<Answer> replyTo) implements Command {}

  record Answer(String by, int attempt) {}

  private static volatile String failingNode = "";

  private ResilienceApp() {}

  private static Behavior<Command> oracle(String node) {
    return Behaviors.receive(Command.class)
        .onMessage(
            Ask.class,
            ask -> {
              if (node.equals(failingNode)) {
                throw new IllegalStateException(node + " is simulating a failure");
              }
              int attempt = MeshRequest.of(ask.replyTo()).context().orElseThrow().attempt();
              ask.replyTo().tell(new Answer(node, attempt));
              return Behaviors.same();
            })
        .build();
  }

  private static MeshNode node(String name, String services, String seeds) {
    return MeshNode.builder()
        .host(CONTRACT, () -> oracle(name))
        .environment(Map.of("MESH_NODE", name, "MESH_SERVICES", services, "MESH_SEEDS", seeds))
        .start();
  }

  /**
   * Sends calls and prints how often each outcome occurred. An outcome is either an error code or
   * the node that replied, with the attempt number if the call was retried.
   */
  private static void sendCalls(
      String label, ServiceClient<Command> client, int minCalls, BooleanSupplier keepGoing) {
    Map<String, Integer> outcomes = new TreeMap<>();
    for (int i = 0; i < minCalls || keepGoing.getAsBoolean(); i++) {
      String outcome;
      try {
        Answer answer = client.ask(Ask::new).join();
        outcome = answer.by() + (answer.attempt() == 1 ? "" : ", attempt " + answer.attempt());
      } catch (CompletionException failed) {
        outcome =
            failed.getCause() instanceof MeshFailure meshFailure
                ? meshFailure.code().code()
                : "" + failed;
      }
      outcomes.merge(outcome, 1, Integer::sum);
    }
    System.out.println(label + ": " + outcomes);
  }

  public static void main(String[] args) {
    MeshNode caller = node("asking", "none", "");
    String seeds = "127.0.0.1:" + caller.clusterPort();
    MeshNode a = node("a", "all", seeds);
    MeshNode b = node("b", "all", seeds);
    MeshNode c = node("c", "all", seeds);
    ServiceClient<Command> client = caller.client(CONTRACT).asService();

    sendCalls("all nodes healthy", client, 1000, () -> false);
    var drained = a.drain().toCompletableFuture();
    sendCalls("a is draining", client, 1000, () -> !drained.isDone());
    failingNode = "b";
    sendCalls("b fails every call", client, 1000, () -> false);
    b.kill().toCompletableFuture().join();
    c.kill().toCompletableFuture().join();
    sendCalls("b and c have crashed", client, 10, () -> false);
    caller.kill().toCompletableFuture().join();
  }
}
