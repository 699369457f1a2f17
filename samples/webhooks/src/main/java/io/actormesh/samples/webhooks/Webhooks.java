package io.actormesh.samples.webhooks;

import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.time.ZoneOffset.UTC;
import static java.util.concurrent.CompletableFuture.completedFuture;

import com.typesafe.config.ConfigFactory;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.events.Event;
import io.actormesh.runtime.events.EventConsumer;
import io.actormesh.runtime.failure.RetryLater;
import io.actormesh.runtime.lane.LaneLimits;
import io.actormesh.runtime.node.DurableEntity;
import io.actormesh.runtime.node.EntityDecision;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import io.actormesh.runtime.node.ServiceClients;
import io.actormesh.runtime.node.StepContext;
import io.actormesh.runtime.node.Workflow;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.pattern.StatusReply;
import org.jspecify.annotations.Nullable;

/** Posts each tenant's messages, and a daily digest, to the tenant's endpoints. */
public final class Webhooks {
  public sealed interface Tenant {}

  public record Subscribe(String id, Plan plan, ActorRef<Plan> replyTo) implements Tenant {}

  public record Publish(String id, String body, ActorRef<Plan> replyTo) implements Tenant {}

  public record Plan(List<URI> urls, ZoneId zone) {}

  public record Hook(URI url, String body) {}

  record Change(Plan plan, @Nullable String body) {}

  static final ServiceContract<Tenant> TENANTS = ServiceContract.of("tenants", Tenant.class);
  private static final List<String> HOSTS = ConfigFactory.load().getStringList("allowed-hosts");
  private static final HttpClient HTTP = HttpClient.newHttpClient(); // It follows no redirects.

  static final Workflow<Hook> HOOKS =
      Workflow.builder("hooks", Hook.class)
          .lanes(LaneLimits.concurrency(8))
          .step("post", Webhooks::post)
          .retries(ofSeconds(5), ofMinutes(5), ofMinutes(30), ofHours(2), ofHours(10))
          .build();

  private static CompletionStage<Done> post(Hook hook, StepContext run) throws Exception {
    if (!HOSTS.contains(hook.url().getRawAuthority())) {
      throw new StatusReply.ErrorMessage("The URL's host is not in allowed-hosts");
    }
    var request = HttpRequest.newBuilder(hook.url()).timeout(ofSeconds(20));
    request.header("Webhook-Id", run.idempotencyKey()).POST(ofString(hook.body()));
    int status = HTTP.send(request.build(), discarding()).statusCode();
    if (status / 100 != 2) {
      throw status == 429 ? new RetryLater(ofMinutes(1)) : new IOException("HTTP " + status);
    }
    return completedFuture(Done.done());
  }

  private static CompletionStage<?> onChange(Event<Change> event, ServiceClients clients) {
    Plan plan = event.value().plan();
    String body = event.value().body();
    if (body == null) {
      Function<ActorRef<Plan>, Tenant> digest = reply -> new Publish(event.key(), "digest", reply);
      return clients.reminders(TENANTS).daily("digest", LocalTime.of(9, 0), plan.zone(), digest);
    }
    var starts = new CompletableFuture<?>[plan.urls().size()];
    for (int i = 0; i < starts.length; i++) {
      Hook hook = new Hook(plan.urls().get(i), body);
      String host = hook.url().getRawAuthority();
      String lane = HOSTS.contains(host) ? host : "rejected";
      starts[i] = HOOKS.client(clients).start(event.id() + "-" + i, hook, lane);
    }
    return CompletableFuture.allOf(starts);
  }

  static MeshNodeBuilder declare(MeshNodeBuilder node) {
    var tenants = DurableEntity.builder(TENANTS, Change.class, Plan.class);
    tenants.emptyState(id -> new Plan(List.of(), UTC)).fold((plan, change) -> change.plan());
    tenants.on(Subscribe.class, Subscribe::replyTo, (old, to) -> store(to.plan(), null));
    tenants.on(Publish.class, Publish::replyTo, (plan, message) -> store(plan, message.body()));
    node.host(tenants.build(), Placement.keyed("id")).expose(TENANTS);
    node.consume(EventConsumer.fromBeginning("fan-out", TENANTS, Change.class), Webhooks::onChange);
    return node.host(HOOKS).expose(HOOKS).exposeLanes(HOOKS);
  }

  private static EntityDecision<Change, Plan, Plan> store(Plan plan, @Nullable String body) {
    return EntityDecision.persist(new Change(plan, body), next -> next);
  }

  public static void main(String[] args) {
    declare(MeshNode.builder()).start();
  }
}
