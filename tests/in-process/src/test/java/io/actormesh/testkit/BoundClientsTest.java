package io.actormesh.testkit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.actormesh.runtime.call.CallContext;
import io.actormesh.runtime.client.MeshRequest;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.failure.DeadlineExceeded;
import io.actormesh.runtime.host.MeshReplies;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.ServiceClients;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests bound clients in work that follows the reply, and in commands that no call has sent. */
@MeshTest(nodes = 1)
@Tag("extended")
class BoundClientsTest {

  sealed interface Command {}

  /** Answers as told, and calls on behalf of the request after its deadline. */
  record Accept(String answer, ActorRef<String> replyTo) implements Command {}

  record Follow(ActorRef<Source<String, NotUsed>> replyTo) implements Command {}

  record Refresh(ActorRef<String> replyTo) implements Command {}

  record Poke(int id) implements Command {}

  /** Makes a timer send {@code Refresh} and {@code Poke}. */
  record Schedule(ActorRef<String> replyTo) implements Command {}

  record Who(ActorRef<String> replyTo) {}

  private static final ServiceContract<Command> JOBS = ServiceContract.of("jobs", Command.class);
  private static final ServiceContract<Who> USERS = ServiceContract.of("users", Who.class);
  private static final Duration DEADLINE = Duration.ofSeconds(1);
  private static final Duration LATER = DEADLINE.plusMillis(200);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final BlockingQueue<CompletableFuture<String>> NESTED =
      new LinkedBlockingQueue<>();

  @EachNode
  static void node(MeshNodeBuilder node) {
    node.hostWith(JOBS, clients -> Behaviors.setup(context -> jobs(context, clients)))
        .hostWith(
            USERS,
            clients ->
                clients
                    .handlers(USERS)
                    .on(Who.class, Who::replyTo, (who, bound) -> describe(who))
                    .build());
  }

  private static String describe(Who who) {
    CallContext context = MeshRequest.of(who.replyTo()).context().orElseThrow();
    return context.caller() + " for " + context.identity();
  }

  private static Behavior<Command> jobs(ActorContext<Command> context, ServiceClients clients) {
    return Behaviors.receiveMessage(
        command -> {
          if (command instanceof Accept accept) {
            ServiceClients bound = clients.onBehalfOf(accept.replyTo());
            context
                .getSystem()
                .scheduler()
                .scheduleOnce(LATER, () -> NESTED.add(who(bound)), context.getExecutionContext());
            answer(accept);
          } else if (command instanceof Follow follow) {
            ServiceClients bound = clients.onBehalfOf(follow.replyTo());
            follow
                .replyTo()
                .tell(Source.single(1).initialDelay(LATER).mapAsync(1, i -> who(bound)));
          } else if (command instanceof Refresh refresh) {
            NESTED.add(who(clients.onBehalfOf(refresh.replyTo())));
          } else if (command instanceof Poke poke) {
            NESTED.add(who(clients.forRequest(MeshRequest.ofMessage(poke))));
          } else if (command instanceof Schedule schedule) {
            Duration soon = Duration.ofMillis(10);
            context.scheduleOnce(
                soon, context.getSelf(), new Refresh(context.getSystem().ignoreRef()));
            context.scheduleOnce(soon, context.getSelf(), new Poke(1));
            schedule.replyTo().tell("scheduled");
          }
          return Behaviors.same();
        });
  }

  private static void answer(Accept accept) {
    if (accept.answer().equals("reply")) {
      accept.replyTo().tell("accepted");
    } else if (accept.answer().equals("fail")) {
      MeshReplies.fail(accept.replyTo(), new StatusReply.ErrorMessage("declined"));
    }
  }

  private static CompletableFuture<String> who(ServiceClients clients) {
    return clients.client(USERS).ask(Who::new);
  }

  @ParameterizedTest
  @ValueSource(strings = {"reply", "fail"})
  void callAfterTheAnswerKeepsItsUserAndHasItsOwnDeadline(String answer, MeshCluster mesh)
      throws InterruptedException {
    var unused = mesh.as("ann").client(JOBS).withDeadline(DEADLINE).ask(Accept::new, answer);

    assertThat(NESTED.poll(30, SECONDS)).succeedsWithin(TIMEOUT).isEqualTo("jobs for ann");
  }

  @Test
  void callForAnUnansweredRequestKeepsItsDeadline(MeshCluster mesh) throws InterruptedException {
    var unused = mesh.as("ann").client(JOBS).withDeadline(DEADLINE).ask(Accept::new, "never");

    assertThatThrownBy(NESTED.poll(30, SECONDS)::join).hasCauseInstanceOf(DeadlineExceeded.class);
  }

  @Test
  void callInAReplyStreamOutlivesTheDeadline(MeshCluster mesh) {
    var stream = mesh.as("ann").client(JOBS).withDeadline(DEADLINE).ask(Follow::new).join();

    assertThat(stream.runWith(Sink.seq(), mesh.node(0).system()))
        .succeedsWithin(TIMEOUT)
        .isEqualTo(List.of("jobs for ann"));
  }

  @Test
  void commandFromATimerRunsAsTheService(MeshCluster mesh) throws InterruptedException {
    mesh.as("ann").client(JOBS).ask(Schedule::new).join();

    assertThat(NESTED.poll(30, SECONDS)).succeedsWithin(TIMEOUT).isEqualTo("jobs for null");
    assertThat(NESTED.poll(30, SECONDS)).succeedsWithin(TIMEOUT).isEqualTo("jobs for null");
  }
}
