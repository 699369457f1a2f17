package io.actormesh.it.checker;

import static io.actormesh.it.checker.Deployment.TIMEOUT;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.toSet;
import static org.awaitility.Awaitility.await;

import io.actormesh.it.checker.DeliveryLog.Delivery;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The components of a checker run, which the faults share.
 *
 * @param optional the write IDs that each consumer may omit
 */
record Run(
    Deployment deployment,
    DeliveryLog log,
    Client client,
    Workload workload,
    Random random,
    Map<String, Set<String>> optional) {

  /** The handlers of the first release. */
  static final List<String> HANDLERS =
      List.of(
          CheckerNode.AUDIT,
          CheckerNode.LEDGER_FEED,
          CheckerNode.PUBLISHER,
          CheckerNode.MAIL,
          CheckerNode.SEARCH);

  static Run of(Deployment deployment, DeliveryLog log, long seed) {
    Client client = new Client(deployment);
    Random random = new Random(seed);
    Workload workload = new Workload(client, new Random(random.nextLong()));
    return new Run(deployment, log, client, workload, random, new ConcurrentHashMap<>());
  }

  /** Allows a consumer to omit the given writes. */
  void allowOmission(String consumer, Set<String> writes) {
    optional.computeIfAbsent(consumer, name -> ConcurrentHashMap.newKeySet()).addAll(writes);
  }

  /** Waits for a condition, and fails immediately if a client fails. */
  void awaitCondition(String description, Callable<Boolean> condition) {
    await(description)
        .atMost(TIMEOUT)
        .pollInterval(200, MILLISECONDS)
        .until(
            () -> {
              workload.checkClients();
              return condition.call();
            });
  }

  /** Waits until no consumer has a pending event. */
  void awaitEmptyBacklog() {
    awaitCondition("an empty backlog", () -> client.pendingEvents() == 0);
  }

  /** Waits until every handler has received a new write of every regular account. */
  void awaitProgress() {
    Set<String> earlier = workload.writeIds();
    workload.wakeClients();
    awaitCondition(
        "new writes of all accounts reach all handlers",
        () -> countHandlerAccountPairs(earlier) == HANDLERS.size() * Workload.ACCOUNTS);
  }

  private int countHandlerAccountPairs(Set<String> excluded) throws IOException {
    return log.deliveries().stream()
        .filter(each -> HANDLERS.contains(each.handler()) && each.account().startsWith("account"))
        .filter(each -> !excluded.contains(each.write()))
        .map(each -> List.of(each.handler(), each.account()))
        .collect(toSet())
        .size();
  }

  /**
   * Stalls the handlers of the given nodes, and waits until each handler has applied an event that
   * it will never acknowledge.
   */
  void stallHandlers(List<String> nodes) {
    nodes.forEach(log::stall);
    workload.wakeClients();
    awaitCondition(
        "stalled deliveries of all handlers",
        () -> stalled(nodes).stream().map(Delivery::handler).toList().containsAll(HANDLERS));
  }

  /** Returns the deliveries that have stalled on the given nodes. */
  List<Delivery> stalled(List<String> nodes) throws IOException {
    return log.deliveries().stream()
        .filter(each -> each.stalled() && nodes.contains(each.node()))
        .toList();
  }

  /**
   * Waits until other nodes have completed all deliveries that stalled, and returns their number.
   */
  int awaitRedelivery(List<String> nodes) throws IOException {
    Set<List<String>> interrupted = handlersAndWrites(stalled(nodes));
    awaitCondition(
        "the redelivery of the events that stalled on " + nodes,
        () ->
            handlersAndWrites(log.deliveries().stream().filter(each -> !each.stalled()).toList())
                .containsAll(interrupted));
    return interrupted.size();
  }

  private static Set<List<String>> handlersAndWrites(List<Delivery> deliveries) {
    return deliveries.stream().map(each -> List.of(each.handler(), each.write())).collect(toSet());
  }
}
