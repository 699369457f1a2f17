package io.actormesh.it.workloads;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toMap;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A singleton that records every 50 ms that it is running, even if it receives no calls. */
public final class SingletonWorkload extends Workload {

  public sealed interface Command {}

  public record Ping(ActorRef<Pong> replyTo) implements Command {}

  public record Pong(long token) {}

  sealed interface Internal extends Command {}

  private record Tick() implements Internal {}

  public static final class Services implements Application {
    static final String FILE = "singleton-ticks";

    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      ServiceContract<Command> contract = ServiceContract.of("leader", Command.class);
      node.hostWith(contract, Placement.single(), it -> leader(context, it.fencingToken()))
          .expose(contract);
    }

    private static Behavior<Command> leader(Context context, long token) {
      return Behaviors.withTimers(
          timers -> {
            String instance = UUID.randomUUID() + " " + ProcessHandle.current().pid() + " " + token;
            Runnable tick =
                () -> context.files().append(FILE, instance + " " + System.currentTimeMillis());
            tick.run();
            timers.startTimerWithFixedDelay(new Tick(), Duration.ofMillis(50));
            return Behaviors.receiveMessage(
                command -> {
                  tick.run();
                  if (command instanceof Ping ping) {
                    ping.replyTo().tell(new Pong(token));
                  }
                  return Behaviors.same();
                });
          });
    }
  }

  /** The period in which an instance has run, in milliseconds since the epoch. */
  record Lifetime(long pid, long token, long start, long end) {

    Lifetime until(Lifetime later) {
      return new Lifetime(pid, token, start, later.end());
    }
  }

  public SingletonWorkload(Run run) {
    super(run);
  }

  @Override
  protected void start() {
    addClient(Duration.ofSeconds(1), random -> ping());
  }

  @CanIgnoreReturnValue
  private boolean ping() throws Exception {
    return run.client().send("POST", "/leader/ping", "", "{}").ok();
  }

  @Override
  protected void during(Fault fault) {
    if (fault == Fault.PAUSE) {
      awaitProgress();
    }
  }

  @Override
  protected void awaitProgress() {
    await("a reply of the singleton", this::ping);
  }

  @Override
  protected void verify(Verdicts verdicts) {
    verdicts.verify(
        "A singleton never runs twice, and its fencing tokens grow",
        () ->
            violations(
                run.files().lines(Services.FILE).stream()
                    .map(line -> line.split(" ", -1))
                    .collect(toMap(fields -> fields[0], this::tick, Lifetime::until))
                    .values()));
  }

  /** A process that resumes after its removal may still handle its timers, which do not count. */
  private Lifetime tick(String[] fields) {
    long pid = Long.parseLong(fields[1]);
    long millis = Long.parseLong(fields[3]);
    long end = Math.min(millis, run.deployment().lostMillis(pid));
    return new Lifetime(pid, Long.parseLong(fields[2]), millis, end);
  }

  static List<String> violations(Collection<Lifetime> lifetimes) {
    List<Lifetime> sorted = lifetimes.stream().sorted(comparingLong(Lifetime::start)).toList();
    List<String> violations = new ArrayList<>();
    if (sorted.isEmpty()) {
      violations.add("The singleton never ran");
    }
    for (int i = 1; i < sorted.size(); i++) {
      Lifetime former = sorted.get(i - 1);
      Lifetime next = sorted.get(i);
      if (next.start() < former.end()) {
        violations.add(next + " overlaps " + former);
      } else if (next.token() <= former.token()) {
        violations.add(next + " has no higher token than " + former);
      }
    }
    return violations;
  }
}
