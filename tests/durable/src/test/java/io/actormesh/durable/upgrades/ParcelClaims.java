package io.actormesh.durable.upgrades;

import static io.actormesh.test.Stages.get;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.actormesh.runtime.client.ServiceClient;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.failure.FailureCode;
import io.actormesh.runtime.failure.MeshFailure;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.test.database.Sql;
import io.actormesh.testkit.MeshCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;

/**
 * A consumer that stores the retry state of two steps. It must make the reader's steps fail,
 * although the same steps without it would receive a reply or a rejection.
 */
final class ParcelClaims {

  record Pay(String payee, ActorRef<StatusReply<String>> replyTo) {}

  private static final String CONSUMER = "adjuster";

  /** The key whose handler has used one step name for two requests. */
  private static final String REUSED = "reused";

  /** The key whose step was rejected after an attempt that may have taken effect. */
  private static final String UNCERTAIN = "uncertain";

  private static final ServiceContract<Parcel.Command> CLAIMS = Parcel.contract("claims");
  private static final ServiceContract<Pay> INSURER = ServiceContract.of("insurer", Pay.class);

  private final boolean writer;
  private final AtomicBoolean failsNextPayment;
  private final Map<String, FailureCode> failures = new ConcurrentHashMap<>();
  private volatile boolean settled;

  ParcelClaims(boolean writer) {
    this.writer = writer;
    failsNextPayment = new AtomicBoolean(writer);
  }

  void host(MeshNodeBuilder node) {
    Parcel.host(node, CLAIMS);
    node.host(INSURER, () -> Behaviors.receiveMessage(this::pay))
        .consume(EventConsumer.fromBeginning(CONSUMER, CLAIMS, Parcel.Scanned.class), this::adjust);
  }

  private Behavior<Pay> pay(Pay pay) {
    if (!pay.payee().equals(UNCERTAIN)) {
      pay.replyTo().tell(StatusReply.success("paid"));
    } else if (failsNextPayment.getAndSet(false)) {
      throw new IllegalStateException("The bank is silent");
    } else {
      pay.replyTo().tell(StatusReply.error("Already paid"));
    }
    return Behaviors.same();
  }

  private CompletionStage<String> adjust(Event<Parcel.Scanned> event, ServiceClients clients) {
    if (settled) {
      return completedFuture("settled");
    }
    ServiceClient<Pay> step = clients.client(INSURER).step("payment");
    CompletionStage<String> first =
        writer && event.key().equals(REUSED) ? request(step, "sender") : completedFuture("");
    return first
        .thenCompose(done -> request(step, event.key()))
        .whenComplete(
            (reply, failure) -> {
              if (failure != null && failure.getCause() instanceof MeshFailure known) {
                failures.put(event.key(), known.code());
              }
            });
  }

  private static CompletionStage<String> request(ServiceClient<Pay> step, String payee) {
    return step.askWithStatus(replyTo -> new Pay(payee, replyTo));
  }

  /** Parks both keys. */
  void write(MeshCluster mesh, String url) {
    for (String key : List.of(REUSED, UNCERTAIN)) {
      get(Parcel.scan(mesh.client(CLAIMS), key, "office"));
    }
    for (String row : List.of("refused_reuses <> ''", "last_error like '%Already paid%'")) {
      await(row)
          .atMost(30, SECONDS)
          .until(() -> Sql.count(url, "actormesh_pending where " + row) > 0);
    }
  }

  /** Checks that both steps still fail, and then lets the handler acknowledge their events. */
  void check() {
    await()
        .atMost(30, SECONDS)
        .untilAsserted(
            () ->
                assertThat(failures)
                    .containsEntry(REUSED, FailureCode.IDEMPOTENCY_KEY_REUSED)
                    .containsEntry(UNCERTAIN, FailureCode.SERVICE_FAILED));
    settled = true;
  }
}
