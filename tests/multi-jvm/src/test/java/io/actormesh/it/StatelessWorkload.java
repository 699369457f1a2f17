package io.actormesh.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.actormesh.it.KeepAliveLoad.Protocol;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Client.Response;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Calls of a stateless service over persistent HTTP/1.1 and HTTP/2 connections, while nodes drain
 * and join. No request is retried. Each node that joins also changes the service's policy, so calls
 * and policies cross the boundary between two releases in each direction.
 */
public final class StatelessWorkload extends Workload {

  private static final String POLICY = "/mesh/v1/policies/tally";
  private static final String DENIED = "service:reports";

  /**
   * The intervals between the requests of a client. The second exceeds the drain's quiet period. A
   * draining node then closes the connection while it is idle, without first announcing the close.
   */
  private static final List<Duration> INTERVALS =
      List.of(Duration.ofMillis(50), Duration.ofMillis(1_500));

  /** Log messages about unreadable data. */
  private static final List<String> DECODING_ERRORS =
      List.of(
          "cannot be read",
          "failed to decode",
          "failed to parse a schema",
          "Failed to load policy",
          "Failed to read a policy",
          "Failed to read the policy",
          "Failed to read the members",
          "this node cannot read");

  public sealed interface Command {}

  public record Count(int id, ActorRef<Counted> replyTo) implements Command {}

  public record Counted(int id) {}

  public static final class Services implements Application {
    static final String EXECUTIONS = "tally-executions";

    /** The delay of each reply, so that every step of a drain finds calls in flight. */
    private static final Duration LATENCY = Duration.ofMillis(100);

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      ServiceContract<Command> contract = ServiceContract.of("tally", Command.class);
      node.host(contract, () -> tally(context)).expose(contract);
    }

    private static Behavior<Command> tally(Context context) {
      return Behaviors.receive(
          (actor, command) -> {
            Count count = (Count) command;
            context.files().append(EXECUTIONS, "" + count.id());
            var unused = actor.scheduleOnce(LATENCY, count.replyTo(), new Counted(count.id()));
            return Behaviors.same();
          });
    }
  }

  private final AtomicInteger ids = new AtomicInteger();
  private final List<String> failures = new ArrayList<>();
  private final List<String> policyViolations = new ArrayList<>();
  private @Nullable KeepAliveLoad load;
  private int responses;
  private int revision;

  public StatelessWorkload(Run run) {
    super(run);
  }

  /** Local calls would never cross the boundary between two releases. */
  @Override
  protected String settings() {
    return "actormesh.services.tally.balance.locality.mode = off";
  }

  @Override
  protected void start() throws Exception {
    changePolicy();
  }

  @Override
  protected void before(Fault fault) {
    if (fault.isPlanned()) {
      List<KeepAliveLoad.Client> clients = new ArrayList<>();
      for (JvmNode node : run.deployment().nodes()) {
        for (Protocol protocol : Protocol.values()) {
          INTERVALS.forEach(idle -> clients.add(new KeepAliveLoad.Client(node, protocol, idle)));
        }
      }
      load =
          KeepAliveLoad.start(
              clients,
              run.client()::nextNode,
              () ->
                  new KeepAliveLoad.Request(
                      "/tally/count", "{\"id\":" + ids.getAndIncrement() + "}"));
    }
  }

  @Override
  protected void during(Fault fault) throws Exception {
    if (fault.isPlanned()) {
      changePolicy();
    }
  }

  @Override
  protected void after(Fault fault) throws Exception {
    finish();
    if (fault == Fault.RESTORE) {
      // A mesh on loopback stores its policies under another name if it has no arbiter.
      revision = policy(run.client().nextNode()).path("revision").asInt();
      changePolicy();
    }
  }

  /** Checks that all nodes have the last policy, and changes it through the newest node. */
  private void changePolicy() throws Exception {
    List<JvmNode> nodes = run.deployment().nodes();
    checkPolicies();
    String settings =
        "access { default = allow, rules = [{ deny = [\"%s\"] }] }, deadline = %d s"
            .formatted(DENIED, 20 + revision % 10);
    Response response =
        run.client().admin(nodes.get(nodes.size() - 1), "PUT", POLICY + "?wait=25s", settings);
    revision++;
    String all = "\"" + nodes.size() + "/" + nodes.size() + "\"";
    if (response.status() != 200
        || !response.body().contains("\"applied\" : " + all)
        || !response.body().contains("\"kept\" : " + all)) {
      policyViolations.add("A change did not reach " + nodes + ": " + response);
    }
    checkPolicies();
  }

  private void checkPolicies() throws Exception {
    for (JvmNode node : run.deployment().nodes()) {
      JsonNode policy = policy(node);
      boolean hasRule = policy.toString().contains(DENIED);
      if (policy.path("revision").asInt() != revision || hasRule != (revision > 0)) {
        policyViolations.add(node + " lacks revision " + revision + " or its access rule");
      }
    }
  }

  private JsonNode policy(JvmNode node) throws Exception {
    return run.client().admin(node, "GET", POLICY, "").json();
  }

  @Override
  protected void finish() throws InterruptedException {
    KeepAliveLoad running = load;
    load = null;
    if (running != null) {
      responses += running.stop();
      failures.addAll(running.failures());
    }
  }

  @Override
  protected void verify(Verdicts verdicts) {
    if (run.schedule().faults().stream().anyMatch(Fault::isPlanned)) {
      verdicts.check(
          "A drain loses and repeats no request of a persistent connection",
          () -> {
            assertThat(failures).isEmpty();
            assertThat(responses).isPositive().isEqualTo(ids.get());
            assertThat(
                    run.files().lines(Services.EXECUTIONS).stream().map(Integer::valueOf).sorted())
                .isEqualTo(IntStream.range(0, responses).boxed().toList());
          });
    }
    verdicts.verify("Each node has the last policy, and can change it", () -> policyViolations);
    verdicts.verify(
        "No node reports unreadable data",
        () ->
            run.deployment().processes().stream()
                .flatMap(node -> node.log().lines())
                .filter(line -> DECODING_ERRORS.stream().anyMatch(line::contains))
                .toList());
  }
}
