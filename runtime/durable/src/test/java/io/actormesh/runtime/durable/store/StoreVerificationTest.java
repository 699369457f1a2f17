package io.actormesh.runtime.durable.store;

import static io.actormesh.runtime.durable.store.StoreVerification.marker;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import io.actormesh.runtime.durable.store.StoreRequest.Status;
import io.actormesh.runtime.durable.store.Verdict.Kind;
import io.actormesh.runtime.state.StoreMarkers;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class StoreVerificationTest {

  private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
  private final Database production = new Database("jdbc:postgresql://production/shop");
  private final Database staging = new Database("jdbc:postgresql://staging/shop");
  private final Map<String, StoreRecord> records = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private String replaces = "";

  /** Runs before each remote operation, so that a test can interleave attempts. */
  private Runnable interleave = () -> {};

  private record Database(String location, Map<String, String> markers) {
    Database(String location) {
      this(location, new HashMap<>());
    }
  }

  /** A node with its view of the database and of the other nodes. */
  private final class Node implements StoreMarkers, StorePeers {
    final NodeId id;
    final List<String> services;
    final StoreVerification verification;
    Database database;
    final List<Database> replicas = new ArrayList<>();
    boolean provenBeforeJoin;
    boolean connected = true;
    boolean responds = true;
    boolean ready;
    boolean attempting;

    Node(String name, Database database, List<String> services) {
      this.id = new NodeId(name, name.hashCode());
      this.database = database;
      this.services = services;
      var self =
          new StoreVerification.Self(id, "shop", services, database.location(), true, replaces);
      verification =
          new StoreVerification(
              self, this, this, new SplittableRandom(name.hashCode()), warnings::add);
    }

    /** Repeats the attempt as often as a rejection needs. */
    Verdict verify() {
      Verdict verdict = verification.attempt();
      for (int retry = 0; retry < 2 && verdict.kind() == Kind.UNDECIDED; retry++) {
        verdict = verification.attempt();
      }
      return verdict;
    }

    @Override
    public Optional<String> read() {
      interleave.run();
      if (!connected) {
        throw new StoreUnavailableException("Connection refused", new IllegalStateException());
      }
      return Optional.ofNullable(database.markers().get(marker(id)));
    }

    @Override
    public boolean contains(String node) {
      return database.markers().containsKey(node);
    }

    @Override
    public Optional<String> identity() {
      return Optional.ofNullable(database.markers().get("identity"));
    }

    @Override
    public String identify(String proposal) {
      return database.markers().computeIfAbsent("identity", any -> proposal);
    }

    @Override
    public Optional<Map<String, StoreRecord>> records() {
      return Optional.of(records);
    }

    @Override
    public void record(String service, StoreRecord record) {
      records.put(service, StoreRecord.parse(record.format()).orElseThrow());
    }

    @Override
    public void create() {
      interleave.run();
      database.markers().put(marker(id), marker(id));
    }

    @Override
    public String write(String node, String token) {
      replicas.forEach(replica -> replica.markers().put(node, token));
      return requireNonNullElse(database.markers().put(node, token), "");
    }

    @Override
    public boolean sharesDatabase(NodeId node) {
      return provenBeforeJoin;
    }

    @Override
    public void trust(Runnable onMarkerLost) {}

    @Override
    public void close() {}

    @Override
    public List<NodeId> hosts(String service) {
      return nodes.values().stream()
          .filter(node -> node != this && node.services.contains(service))
          .map(node -> node.id)
          .toList();
    }

    @Override
    public boolean isReady(NodeId node) {
      return requireNonNull(nodes.get(node)).ready;
    }

    @Override
    public Map<NodeId, Reply> statuses(List<NodeId> hosts) {
      Map<NodeId, Reply> replies = new HashMap<>();
      for (NodeId host : hosts) {
        interleave.run();
        Node node = requireNonNull(nodes.get(host));
        if (node.responds) {
          replies.put(host, new Reply(node.verification.status(), "", false, null));
        }
      }
      return replies;
    }

    @Override
    public Optional<Reply> requestMarker(NodeId host, String token) {
      Node node = requireNonNull(nodes.get(host));
      boolean writes = node.connected && node.read().isPresent();
      String previous = writes ? node.write(marker(id), token) : null;
      return Optional.of(new Reply(Status.VERIFIED, node.database.location(), writes, previous));
    }

    @Override
    public String name(NodeId node) {
      return node.address();
    }
  }

  private Node join(String name, Database database, String... services) {
    Node node =
        new Node(name, database, services.length == 0 ? List.of("cart") : List.of(services));
    nodes.put(node.id, node);
    return node;
  }

  private Node verified(String name, Database database, String... services) {
    Node node = join(name, database, services);
    assertThat(node.verify()).isEqualTo(Verdict.VERIFIED);
    return node;
  }

  @Test
  void establishedDatabaseWinsAgainstMoreNodesWithLowerAddresses() {
    var unused = verified("m", production);

    for (String name : List.of("a", "b", "c")) {
      Verdict verdict = join(name, staging).verify();
      assertThat(verdict.kind()).isEqualTo(Kind.MISMATCH);
      assertThat(verdict.message()).contains(production.location(), staging.location(), "node m");
    }

    assertThat(join("z", production).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(staging.markers()).isEmpty();
  }

  @Test
  void replicaThatReceivesTheTokenIsRejected() {
    verified("a", production).replicas.add(staging);

    assertThat(join("b", staging).verify().kind()).isEqualTo(Kind.MISMATCH);
  }

  @Test
  void hostThatCannotWriteDelaysOnlyNodesWhoseDatabaseIsUnproven() {
    verified("a", production).connected = false;
    Node next = join("b", production);
    assertThat(next.verify().message()).contains("restore its connection or stop it");

    next.provenBeforeJoin = true;
    assertThat(next.verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void concurrentStartsVerifyExactlyOneDatabase() {
    for (int seed = 0; seed < 500; seed++) {
      nodes.clear();
      records.clear();
      production.markers().clear();
      staging.markers().clear();
      SplittableRandom random = new SplittableRandom(seed);
      List<Node> starting = new ArrayList<>();
      for (String name : List.of("a", "b", "c", "d")) {
        starting.add(join(name, random.nextBoolean() ? production : staging));
      }
      List<Node> all = List.copyOf(starting);
      Runnable step =
          () -> {
            Node node = all.get(random.nextInt(all.size()));
            if (starting.contains(node) && !node.attempting && random.nextBoolean()) {
              node.attempting = true;
              if (node.verification.attempt().kind() != Kind.UNDECIDED) {
                starting.remove(node);
              }
              node.attempting = false;
            }
          };
      interleave = step;
      for (int i = 0; i < 1000; i++) {
        step.run();
      }

      assertThat(starting).as("undecided nodes of seed %d", seed).isEmpty();
      assertThat(
              all.stream()
                  .filter(node -> node.verification.status() == Status.VERIFIED)
                  .map(node -> node.database.location())
                  .distinct())
          .as("seed %d", seed)
          .hasSize(1);
    }
  }

  @Test
  void nodeWithUnreachableDatabaseBlocksNoOtherNode() {
    Node faulty = join("a", staging);
    faulty.connected = false;
    assertThat(faulty.verify().kind()).isEqualTo(Kind.UNAVAILABLE);

    assertThat(join("b", production).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(faulty.verify().kind()).isEqualTo(Kind.FAULTY);

    faulty.connected = true;
    assertThat(faulty.verify().kind()).isEqualTo(Kind.MISMATCH);
  }

  @Test
  void newNodeWaitsWhileTheVerifiedHostIsSilentOrCannotWrite() {
    Node host = verified("m", production);
    Node joining = join("a", staging);

    host.responds = false;
    assertThat(joining.verify()).isEqualTo(Verdict.waiting(staging.location(), "m"));
    host.responds = true;
    host.connected = false;
    assertThat(joining.verify()).isEqualTo(Verdict.waiting(staging.location(), "m"));
  }

  @Test
  void newNodeReportsItsOwnConnectionIfTheSharedDatabaseIsDown() {
    Node host = verified("m", production);
    Node joining = join("a", production);
    host.connected = false;
    joining.connected = false;

    assertThat(joining.verify()).isEqualTo(new Verdict(Kind.UNAVAILABLE, "Connection refused"));
  }

  @Test
  void nodeThatHasSeenACrashedHostRequiresItsMarker() {
    Node host = verified("m", production);
    host.ready = true;
    host.responds = false;
    Node wrong = join("a", staging);
    Node right = join("b", production);
    assertThat(wrong.verify().kind()).isEqualTo(Kind.UNDECIDED);
    assertThat(right.verify().kind()).isEqualTo(Kind.UNDECIDED);

    nodes.remove(host.id);

    assertThat(wrong.verify()).isEqualTo(Verdict.missingMarker("cart", staging.location(), "m"));
    assertThat(staging.markers()).isEmpty();
    assertThat(right.verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void hostThatStopsDuringTheComparisonStillRejectsAnotherDatabase() {
    Node host = verified("m", production);
    Node wrong = join("a", staging);
    assertThat(wrong.verification.attempt()).isEqualTo(Verdict.UNDECIDED);

    nodes.remove(host.id);

    assertThat(wrong.verify().kind()).isEqualTo(Kind.MISMATCH);
  }

  @Test
  void hostThatCrashedBeforeItsVerificationNeedsNoMarker() {
    Node crashed = join("m", production);
    crashed.responds = false;
    Node joining = join("a", production);
    assertThat(joining.verify().kind()).isEqualTo(Kind.UNDECIDED);

    nodes.remove(crashed.id);

    assertThat(joining.verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void restoredDatabaseIsAcceptedWithAWarningAfterAllHostsHaveStopped() {
    var unused = verified("m", production);
    staging.markers().putAll(production.markers());
    var unusedLatest = verified("n", production);
    nodes.clear();

    assertThat(join("a", staging).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(join("b", staging).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(warnings).singleElement().asString().contains("may be a copy", staging.location());
  }

  @Test
  void meshRemembersTheDatabaseAfterTheLastHostHasStopped() {
    var unused = verified("m", production);
    nodes.clear();

    Verdict verdict = join("a", staging).verify();

    assertThat(verdict.kind()).isEqualTo(Kind.MISMATCH);
    assertThat(verdict.message()).contains(staging.location(), production.location(), "replaces");
    assertThat(staging.markers()).isEmpty();
    assertThat(join("b", production).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(warnings).isEmpty();
  }

  @Test
  void replacesAbandonsOnlyTheDatabaseThatItNames() {
    replaces = verified("m", production).identity().orElseThrow();
    nodes.clear();
    assertThat(join("a", staging).verify()).isEqualTo(Verdict.VERIFIED);
    assertThat(warnings).singleElement().asString().contains("replaces the database");
    nodes.clear();

    assertThat(join("b", production).verify().kind()).isEqualTo(Kind.MISMATCH);
  }

  @Test
  void h2DatabaseDoesNotReplaceTheServerDatabaseOfAStoppedHost() {
    var unused = verified("m", production);
    nodes.clear();

    assertThat(join("a", new Database("jdbc:h2:mem:a")).verify().kind()).isEqualTo(Kind.MISMATCH);
  }

  @Test
  void anotherHostVouchesIfTheOldestCannotWrite() {
    Node oldest = verified("a", production);
    var unused = verified("b", production);
    oldest.connected = false;

    assertThat(join("c", production).verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void servicesWithoutACommonHostMayUseSeparateDatabases() {
    var unusedCarts = verified("a", production, "cart");
    var unusedOrders = verified("b", staging, "orders");

    Verdict both = join("c", production, "cart", "orders").verify();

    assertThat(both.kind()).isEqualTo(Kind.MISMATCH);
    assertThat(both.message()).contains("node b stores orders");
  }

  @Test
  void markerThatAFailoverLostIsWrittenAgainByAnotherHost() {
    var unused = verified("a", production);
    Node latest = verified("b", production);
    production.markers().remove(marker(latest.id));

    assertThat(latest.verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void databaseThatReplacesThatOfAllHostsIsNeverAccepted() {
    Node host = verified("a", production);
    host.database = staging;

    assertThat(host.verify()).isEqualTo(Verdict.replaced(production.location()));
    assertThat(join("b", staging).verify().kind()).isEqualTo(Kind.UNDECIDED);

    host.database = production;
    assertThat(host.verify()).isEqualTo(Verdict.VERIFIED);
  }

  @Test
  void separateH2DatabasesCauseAWarningButDoNotJoinAServerDatabase() {
    var unusedNotes = verified("a", new Database("jdbc:h2:mem:a"), "notes");
    var unusedCarts = verified("b", production, "cart");

    Verdict separate = join("c", new Database("jdbc:h2:mem:c"), "notes").verify();

    assertThat(separate.kind()).isEqualTo(Kind.VERIFIED);
    assertThat(separate.message()).contains("loses its state", "jdbc:h2:mem:a", "jdbc:h2:mem:c");
    assertThat(join("d", new Database("jdbc:h2:mem:d")).verify().kind()).isEqualTo(Kind.MISMATCH);
  }
}
