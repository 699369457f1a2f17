package io.actormesh.it.workloads;

import static io.actormesh.it.workloads.EventServices.HANDLERS;
import static io.actormesh.it.workloads.History.Guarantee.AT_LEAST_ONCE;
import static io.actormesh.it.workloads.History.Guarantee.EXACTLY_ONCE;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.it.checker.Application;
import io.actormesh.it.checker.Fault;
import io.actormesh.it.checker.Run;
import io.actormesh.it.checker.Verdicts;
import io.actormesh.it.checker.Workload;
import io.actormesh.it.workloads.DeliveryLog.Delivery;
import io.actormesh.it.workloads.History.Destination;
import io.actormesh.it.workloads.Writes.TrackedWrite;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.testkit.jvm.JvmNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/**
 * Deposits that consumers, a topic and a view must neither miss, reorder nor apply twice. Each
 * account has one client. It writes in bursts, so that several events of its account are pending
 * together, and reads the view after each burst.
 */
public final class EventWorkload extends Workload {

  private static final int ACCOUNTS = 5;
  private static final int MAX_BURST = 4;
  private static final int REPEATS_PER_FAULT = 25;

  private static final String ENTITIES = "Entities store each acknowledged write once, in order";
  private static final String CONSUMERS = "Consumers miss, reorder and repeat no event";
  private static final String TOPICS = "Topics miss, reorder and repeat no message";
  private static final String VIEWS = "Views apply each event once, and show a client's writes";

  public static final class Services implements Application {
    @Override
    public void declare(MeshNodeBuilder node, Context context) {
      new EventServices(node, context).declare();
    }
  }

  final DeliveryLog log;
  final Writes writes;

  private final Random random;

  /** The write IDs that each consumer may omit. */
  private final Map<String, Set<String>> optional = new ConcurrentHashMap<>();

  private final List<Future<?>> heldCommits = new ArrayList<>();
  private final List<TrackedWrite> lost = new ArrayList<>();
  private int viewReadsBeforeFault;

  public EventWorkload(Run run) {
    super(run);
    this.log = new DeliveryLog(run.files());
    this.writes = new Writes(run.client());
    this.random = new Random(run.schedule().seed());
  }

  @Override
  protected void start() {
    for (int i = 0; i < ACCOUNTS; i++) {
      String account = "account" + i;
      addClient(Duration.ofSeconds(5), own -> writeBurst(account, own));
    }
  }

  private void writeBurst(String account, Random own) throws Exception {
    for (int remaining = own.nextInt(MAX_BURST); remaining > 0; remaining--) {
      writes.write(account);
    }
    TrackedWrite last = writes.write(account);
    last.readFromView();
    if (own.nextInt(3) == 0) {
      // This repeat simulates a client that lost the response.
      last.sendUntilAcknowledged();
    }
  }

  @Override
  protected void before(Fault fault) throws Exception {
    if (!fault.isCrash() && fault != Fault.POISON_EVENTS) {
      Run.awaitAll(heldCommits);
    }
    writes.enterPhase(fault.name());
    viewReadsBeforeFault = writes.viewReads();
    if (fault == Fault.HELD_COMMIT) {
      HeldCommit commit = new HeldCommit(run, this);
      commit.begin();
      heldCommits.add(run.inBackground(commit::finish));
    } else if (fault == Fault.POISON_EVENTS) {
      new PoisonEvents(this, run.client()).inject();
    }
  }

  /** Waits until each handler on a victim has applied an event that it will never acknowledge. */
  @Override
  protected void interrupt(Fault fault, List<JvmNode> victims) {
    if (fault.isCrash() || fault == Fault.RESTORE) {
      List<String> names = victims.stream().map(JvmNode::name).toList();
      names.forEach(log::stall);
      await(
          "stalled deliveries of all handlers",
          () -> {
            writes.write("stalled" + writes.ids().size());
            return log.deliveries().stream()
                .filter(each -> each.stalled() && names.contains(each.node()))
                .map(Delivery::handler)
                .collect(toSet())
                .containsAll(HANDLERS);
          });
    }
  }

  @Override
  protected void during(Fault fault) throws Exception {
    String newConsumer = EventServices.fromNow(run.deployment().release());
    if (fault.isRolling() && !optional.containsKey(newConsumer)) {
      // From now on, the new consumers must also receive the writes of the old nodes.
      allowOmission(newConsumer, writes.ids());
    } else if (fault == Fault.RESTORE) {
      for (int i = 0; i < ACCOUNTS; i++) {
        lost.add(writes.write("account" + i));
      }
    }
  }

  @Override
  protected void after(Fault fault) throws Exception {
    if (fault.isRolling()) {
      assertThat(writes.viewReads()).as("reads of the view").isGreaterThan(viewReadsBeforeFault);
    } else if (fault == Fault.RESTORE) {
      // The keys are lost together with their events, so a repeat must take effect again.
      Map<String, List<String>> journal = data().journal(EventServices.ACCOUNTS.name());
      for (TrackedWrite write : lost) {
        assertThat(journal.get(write.account)).doesNotContain(write.id);
        write.sendUntilAcknowledged();
      }
      lost.clear();
    }
    writes.repeatEarlier(REPEATS_PER_FAULT, random);
  }

  /** Also waits until every handler has received a new write of every regular account. */
  @Override
  protected void awaitProgress() throws Exception {
    Set<String> earlier = writes.ids();
    super.awaitProgress();
    await(
        "new writes of all accounts reach all handlers",
        () ->
            log.deliveries().stream()
                    .filter(each -> HANDLERS.contains(each.handler()))
                    .filter(each -> each.account().startsWith("account"))
                    .filter(each -> !earlier.contains(each.write()))
                    .map(each -> List.of(each.handler(), each.account()))
                    .distinct()
                    .count()
                == (long) HANDLERS.size() * ACCOUNTS);
  }

  @Override
  protected void finish() throws Exception {
    Run.awaitAll(heldCommits);
    awaitDeliveries();
  }

  /** Waits until each handler has completed a delivery of every acknowledged write. */
  void awaitDeliveries() {
    for (String handler : HANDLERS) {
      await(
          "all deliveries to " + handler,
          () -> {
            Set<String> missing = new HashSet<>();
            writes.acknowledged().forEach(write -> missing.add(write.id()));
            missing.removeAll(optional.getOrDefault(handler, Set.of()));
            completed(handler).values().forEach(ids -> ids.forEach(missing::remove));
            return missing.isEmpty();
          });
    }
  }

  /** Allows a consumer to omit the given writes. */
  void allowOmission(String consumer, Set<String> ids) {
    optional.computeIfAbsent(consumer, name -> ConcurrentHashMap.newKeySet()).addAll(ids);
  }

  @Override
  protected void verify(Verdicts verdicts) throws Exception {
    List<Violation> violations = Verifier.verify(history());
    for (String guarantee : List.of(ENTITIES, CONSUMERS, TOPICS, VIEWS)) {
      Predicate<Violation> concerns =
          each ->
              each.kind() == Violation.Kind.EMPTY || guaranteeOf(each.place()).equals(guarantee);
      verdicts.verify(guarantee, () -> violations.stream().filter(concerns).toList());
    }
    verdicts.check(VIEWS, () -> assertThat(writes.viewReads()).as("reads").isPositive());
  }

  private static String guaranteeOf(String place) {
    if (place.equals(Verifier.JOURNAL)) {
      return ENTITIES;
    }
    if (place.startsWith(Verifier.VIEW)) {
      return VIEWS;
    }
    List<String> ofTopic =
        List.of(EventServices.TOPIC.name(), EventServices.MAIL, EventServices.SEARCH);
    return ofTopic.contains(place) ? TOPICS : CONSUMERS;
  }

  /** Reads the journal and everything that the destinations have received. */
  private History history() throws Exception {
    StoredData data = data();
    int lastRelease = run.deployment().release();
    List<Destination> destinations = new ArrayList<>();
    for (String service : List.of(EventServices.LEDGERS.name(), EventServices.TOPIC.name())) {
      destinations.add(new Destination(service, EXACTLY_ONCE, data.journal(service), Set.of()));
    }
    for (int version = 1;
        version <= Math.min(lastRelease, EventServices.VIEW_VERSIONS);
        version++) {
      Map<String, List<String>> rows = data.rows(EventServices.view(version));
      destinations.add(new Destination(Verifier.VIEW + version, EXACTLY_ONCE, rows, Set.of()));
    }
    List<String> handlers = new ArrayList<>(HANDLERS);
    for (int release = 2; release <= lastRelease; release++) {
      handlers.addAll(
          List.of(EventServices.fromBeginning(release), EventServices.fromNow(release)));
    }
    for (String handler : handlers) {
      Set<String> omissible = optional.getOrDefault(handler, Set.of());
      destinations.add(new Destination(handler, AT_LEAST_ONCE, completed(handler), omissible));
    }
    return new History(
        writes.acknowledged(), data.journal(EventServices.ACCOUNTS.name()), destinations);
  }

  /**
   * Returns the write IDs of each account that a handler has completed. A stalled delivery does not
   * count, so another node must repeat it before the account's later events.
   */
  private Map<String, List<String>> completed(String handler) throws IOException {
    return log.deliveries().stream()
        .filter(each -> each.handler().equals(handler) && !each.stalled())
        .collect(groupingBy(Delivery::account, mapping(Delivery::write, toList())));
  }

  private StoredData data() {
    return new StoredData(run.deployment().database());
  }
}
