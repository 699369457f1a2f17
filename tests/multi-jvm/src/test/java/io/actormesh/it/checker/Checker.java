package io.actormesh.it.checker;

import static io.actormesh.it.checker.History.Guarantee.AT_LEAST_ONCE;
import static io.actormesh.it.checker.History.Guarantee.EXACTLY_ONCE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.DeliveryLog.Delivery;
import io.actormesh.it.checker.History.Destination;
import io.actormesh.it.checker.History.Write;
import io.actormesh.testkit.jvm.JvmNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Injects a sequence of faults under load, and collects the {@link History} of the run. A held
 * commit continues in the background during the following faults, until a fault stops the database.
 */
final class Checker implements AutoCloseable {

  private static final int REPEATS_PER_FAULT = 25;

  private final Run run;
  private final ExecutorService background = Executors.newSingleThreadExecutor();
  private final long startNanos = System.nanoTime();
  private @Nullable Future<?> heldCommit;

  Checker(Run run) {
    this.run = run;
  }

  /**
   * Starts the cluster and the clients, injects the faults, and returns the acknowledged writes.
   *
   * @param commitAge the minimum time for which a commit is held
   */
  List<Write> inject(List<Fault> faults, Duration commitAge) throws Exception {
    run.deployment().startCluster();
    run.workload().start();
    run.awaitProgress();
    for (Fault fault : faults) {
      inject(fault, commitAge);
    }
    awaitHeldCommit();
    assertThat(run.deployment().nodes()).allMatch(JvmNode::alive);
    return run.workload().stop();
  }

  private void inject(Fault fault, Duration commitAge) throws Exception {
    if (Set.of(Fault.HELD_COMMIT, Fault.DATABASE_RESTART, Fault.DUMP_AND_RESTORE).contains(fault)) {
      awaitHeldCommit();
    }
    run.workload().activeFaults.add(fault);
    Callable<String> injection =
        switch (fault) {
          case HELD_COMMIT -> {
            HeldCommit held = HeldCommit.begin(run);
            yield () -> held.finish(commitAge);
          }
          case POISON_EVENT -> () -> PoisonEvents.inject(run);
          case KILL -> () -> NodeFaults.kill(run);
          case ROLLING_RESTART -> () -> NodeFaults.rollingRestart(run);
          case ROLLING_UPDATE -> () -> NodeFaults.rollingUpdate(run);
          case DATABASE_RESTART -> () -> DatabaseFaults.restart(run);
          case DUMP_AND_RESTORE -> () -> DatabaseFaults.dumpAndRestore(run);
        };
    if (fault == Fault.HELD_COMMIT) {
      heldCommit = background.submit(() -> complete(fault, injection));
    } else {
      complete(fault, injection);
    }
  }

  private boolean complete(Fault fault, Callable<String> injection) throws Exception {
    String evidence = injection.call();
    run.workload().repeatEarlierWrites(REPEATS_PER_FAULT);
    run.awaitProgress();
    long seconds = (System.nanoTime() - startNanos) / 1_000_000_000;
    System.out.println("Checker, %3d s, %s: %s".formatted(seconds, fault.title, evidence));
    return run.workload().activeFaults.remove(fault);
  }

  private void awaitHeldCommit() throws Exception {
    if (heldCommit != null) {
      heldCommit.get(2 * Deployment.TIMEOUT.toSeconds(), SECONDS);
    }
  }

  /** Reads the journal and everything that the destinations have received. */
  History history(List<Write> writes) throws Exception {
    StoredData data = new StoredData(run.deployment().database());
    List<Destination> destinations = new ArrayList<>();
    List<String> handlers = new ArrayList<>(Run.HANDLERS);
    for (String service : List.of(CheckerNode.LEDGERS.name(), CheckerNode.TOPIC.name())) {
      destinations.add(new Destination(service, EXACTLY_ONCE, data.journal(service), Set.of()));
    }
    for (int release = 1; release <= run.deployment().release(); release++) {
      Map<String, List<String>> rows = data.rows(CheckerNode.view(release));
      destinations.add(new Destination("view version " + release, EXACTLY_ONCE, rows, Set.of()));
      if (release > 1) {
        handlers.addAll(List.of(CheckerNode.fromBeginning(release), CheckerNode.fromNow(release)));
      }
    }
    List<Delivery> deliveries = run.log().deliveries();
    for (String handler : handlers) {
      Map<String, List<String>> received =
          deliveries.stream()
              .filter(delivery -> delivery.handler().equals(handler))
              .collect(groupingBy(Delivery::account, mapping(Delivery::write, toList())));
      Set<String> optional = run.optional().getOrDefault(handler, Set.of());
      destinations.add(new Destination(handler, AT_LEAST_ONCE, received, optional));
    }
    return new History(writes, data.journal(CheckerNode.ACCOUNTS.name()), destinations);
  }

  @Override
  public void close() {
    background.shutdownNow();
    run.workload().close();
  }
}
