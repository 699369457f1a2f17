package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.testkit.Greeter.Command;
import io.actormesh.testkit.Greeter.Greet;
import io.actormesh.testkit.Greeter.Greeting;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** Tests on which thread the futures of a client complete. Node 0 hosts the service. */
@SharesMesh
class InlineClientTest {

  private static final ServiceContract<Command> CONTRACT =
      ServiceContract.of("inline", Command.class);

  /**
   * Delays each reply until the callback is registered. Otherwise the callback could run on the
   * test thread.
   */
  private static final Semaphore MAY_REPLY = new Semaphore(0);

  private record Callback(String thread, boolean logsCall) {}

  @BeforeAll
  static void host() throws Exception {
    SharedMesh.host(CONTRACT, InlineClientTest::greeter, "deadline = 20 s");
  }

  @Test
  void inlineClientAndDerivedClientsCompleteOnEventLoop(MeshCluster mesh) throws Exception {
    ServiceClient<Command> client = mesh.node(1).asService().client(CONTRACT);
    ServiceClient<Command> inline = client.inline().withDeadline(Duration.ofSeconds(20));
    assertThat(callback(inline).thread()).contains("-link-");
    assertThat(callback(client).thread()).contains("-callback-");
  }

  @Test
  void callbackOnLocalInstanceThreadDoesNotHaveTheMdcOfTheCall(MeshCluster mesh) throws Exception {
    Callback callback = callback(mesh.node(0).asService().client(CONTRACT).inline());
    assertThat(callback.thread()).contains("service");
    assertThat(callback.logsCall()).isFalse();
  }

  private static Callback callback(ServiceClient<Command> client) throws Exception {
    CompletableFuture<Callback> seen =
        client
            .<Greeting>ask(replyTo -> new Greet("Ann", replyTo))
            .thenApply(
                greeting ->
                    new Callback(Thread.currentThread().getName(), MDC.get("service") != null));
    MAY_REPLY.release();
    return seen.get(30, SECONDS);
  }

  private static Behavior<Command> greeter() {
    return Behaviors.receive(Command.class)
        .onMessage(
            Greet.class,
            greet -> {
              MAY_REPLY.acquire();
              greet.replyTo().tell(new Greeting(greet.name()));
              return Behaviors.same();
            })
        .build();
  }
}
