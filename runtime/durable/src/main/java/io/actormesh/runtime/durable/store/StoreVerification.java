package io.actormesh.runtime.durable.store;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.config.StateSettings;
import io.actormesh.runtime.durable.store.StoreRequest.Reply;
import io.actormesh.runtime.durable.store.StoreRequest.Status;
import io.actormesh.runtime.durable.store.Verdict.Kind;
import io.actormesh.runtime.state.StoreMarkers;
import io.actormesh.runtime.state.StoreUnavailableException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Decides whether a node has the same database as the other hosts of its services. A verified host
 * writes a new random token into this node's marker, and this node must then read that token from
 * its own database. The host must then read a write of this node. A copy or a replica of the
 * database therefore fails, and another URL for it passes.
 *
 * <p>If no host is verified, the node claims that its database is the right one. It announces the
 * claim before it requests the statuses, so of two concurrent claimants at least one sees the
 * other. The one with the lower ID proceeds. If the node has seen verified hosts that have since
 * stopped, its database must contain the marker of one of them. If the hosts stopped before the
 * node joined, its database must have the identity in the mesh's {@link StoreRecord}, which a
 * restored backup has too.
 *
 * <p>Attempts block and must not overlap. Any thread may call {@link #status}.
 */
final class StoreVerification {

  /** The number of attempts that must miss the token, which allows for replication lag. */
  private static final int MISSES_TO_REJECT = 3;

  /** The maximum number of hosts whose markers one attempt looks for, for each service. */
  private static final int MAX_WITNESSES = 3;

  /**
   * The properties of the verifying node.
   *
   * @param mesh the name of the mesh
   * @param services the services whose state the node stores or reads
   * @param development whether separate H2 databases cause only a warning
   * @param replaces the identity of a database that the operator has abandoned, or an empty string
   */
  record Self(
      NodeId id,
      String mesh,
      List<String> services,
      String location,
      boolean development,
      String replaces) {}

  private final Self self;
  private final StoreMarkers markers;
  private final StorePeers peers;
  private final RandomGenerator random;
  private final Consumer<String> warnings;
  private final Set<String> confirmed = new HashSet<>();
  private final Set<String> warned = new HashSet<>();

  /** The names of the verified hosts that this node has seen, by service. */
  private final Map<String, Map<NodeId, String>> seenHosts = new HashMap<>();

  private volatile Status status = Status.UNVERIFIED;
  private String nonce = "";
  private int misses;

  StoreVerification(
      Self self,
      StoreMarkers markers,
      StorePeers peers,
      RandomGenerator random,
      Consumer<String> warnings) {
    this.self = self;
    this.markers = markers;
    this.peers = peers;
    this.random = random;
    this.warnings = warnings;
  }

  /** Returns the name of a node's marker. */
  static String marker(NodeId node) {
    return Long.toHexString(node.incarnation());
  }

  Status status() {
    return status;
  }

  /**
   * Runs one attempt. After a success, call it again only if the marker has been lost.
   *
   * @throws IllegalStateException if the tables are unusable
   */
  Verdict attempt() {
    try {
      Verdict verdict = status == Status.VERIFIED ? verifyAgain() : verify();
      if (verdict.kind() == Kind.VERIFIED) {
        recordDatabase();
        status = Status.VERIFIED;
        confirmed.clear();
      }
      return verdict;
    } catch (RuntimeException failure) {
      withdrawClaim();
      if (failure instanceof StoreUnavailableException) {
        return new Verdict(Kind.UNAVAILABLE, String.valueOf(failure.getMessage()));
      }
      throw failure;
    }
  }

  private void recordDatabase() {
    if (!allowsSeparateH2()) {
      String identity = markers.identify(Long.toHexString(random.nextLong()));
      StoreRecord record = new StoreRecord(identity, marker(self.id()), self.location());
      self.services().forEach(service -> peers.record(service, record));
    }
  }

  private Verdict verify() {
    List<String> services = self.services();
    // Ready hosts are recorded first, because a crashed one can be removed during the requests.
    recordHosts(services, peers::isReady);
    Map<NodeId, Reply> statuses = peers.statuses(hosts(services));
    recordHosts(services, host -> has(statuses, host, Status.VERIFIED));
    // A host that has started alone during an outage is ready, but has no marker yet.
    for (Map<NodeId, String> hosts : seenHosts.values()) {
      hosts.keySet().removeIf(host -> has(statuses, host, Status.UNVERIFIED));
    }
    Verdict compared = compare(services, statuses);
    if (compared.kind() != Kind.VERIFIED) {
      withdrawClaim();
      return compared;
    }
    if (confirmed.containsAll(services)) {
      return compared;
    }
    List<String> open = services.stream().filter(service -> !confirmed.contains(service)).toList();
    return claim(open, statuses).orElse(compared);
  }

  private void recordHosts(List<String> services, Predicate<NodeId> verified) {
    for (String service : services) {
      for (NodeId host : peers.hosts(service)) {
        if (verified.test(host)) {
          seenHosts.computeIfAbsent(service, any -> new TreeMap<>()).put(host, peers.name(host));
        }
      }
    }
  }

  /** Accepts only a database that has the marker again, or that another host vouches for. */
  private Verdict verifyAgain() {
    Verdict compared = compare(self.services(), peers.statuses(hosts(self.services())));
    if (compared.kind() == Kind.MISMATCH || compared.kind() == Kind.FAULTY) {
      return compared;
    }
    return markers.read().isPresent() ? Verdict.VERIFIED : Verdict.replaced(self.location());
  }

  private List<NodeId> hosts(List<String> services) {
    return services.stream().flatMap(service -> peers.hosts(service).stream()).distinct().toList();
  }

  /** Compares the database with that of the verified hosts of each service that has any. */
  private Verdict compare(List<String> services, Map<NodeId, Reply> statuses) {
    // A token is reused only while it may be replicating, so that a later copy cannot contain it.
    if (misses == 0) {
      nonce = Long.toHexString(random.nextLong());
    }
    Verdict result = Verdict.VERIFIED;
    for (String service : services) {
      List<NodeId> verified =
          peers.hosts(service).stream()
              .filter(host -> has(statuses, host, Status.VERIFIED))
              .toList();
      if (!verified.isEmpty() && !confirmed.contains(service)) {
        Verdict verdict = compare(service, verified);
        if (verdict.kind() != Kind.VERIFIED) {
          return verdict;
        }
        result = verdict.message().isEmpty() ? result : verdict;
      }
    }
    misses = 0;
    return result;
  }

  private Verdict compare(String service, List<NodeId> verified) {
    String token = nonce + "/" + service;
    Optional<Verdict> mismatch = Optional.empty();
    int witnesses = 0;
    for (NodeId host : verified) {
      Optional<Reply> reply = peers.requestMarker(host, token).filter(Reply::written);
      if (reply.isEmpty()) {
        continue;
      }
      String location = reply.get().location();
      try {
        if (markers.read().filter(token::equals).isPresent()) {
          Optional<Boolean> echoed = seesOwnWrite(host, token);
          if (echoed.isEmpty()) {
            continue;
          }
          if (echoed.get()) {
            return confirm(host);
          }
        }
      } catch (StoreUnavailableException failure) {
        misses = 0;
        return new Verdict(Kind.FAULTY, String.valueOf(failure.getMessage()));
      }
      String name = peers.name(host);
      if (allowsSeparateH2() && StateSettings.isInProcess(location)) {
        markers.create();
        confirmed.add(service);
        return Verdict.separateH2(service, self.location(), name, location);
      }
      if (mismatch.isEmpty()) {
        mismatch = Optional.of(Verdict.mismatch(service, self.location(), name, location));
      }
      if (++witnesses == MAX_WITNESSES) {
        break;
      }
    }
    if (mismatch.isEmpty()) {
      misses = 0;
      return withoutWriter(verified);
    }
    return ++misses < MISSES_TO_REJECT ? Verdict.UNDECIDED : mismatch.get();
  }

  /** Returns whether a host sees a write of this node, or empty if it cannot look. */
  private Optional<Boolean> seesOwnWrite(NodeId host, String token) {
    markers.create();
    return peers
        .requestMarker(host, token)
        .filter(Reply::written)
        .map(reply -> marker(self.id()).equals(reply.previous()));
  }

  /** Accepts the check before the join if no host can write, as after a password rotation. */
  private Verdict withoutWriter(List<NodeId> verified) {
    for (NodeId host : verified) {
      if (status != Status.VERIFIED
          && peers.sharesDatabase(host)
          && markers.contains(marker(host))) {
        markers.create();
        return confirm(host);
      }
    }
    return waitFor(verified.get(0));
  }

  private Verdict confirm(NodeId host) {
    self.services().stream()
        .filter(each -> peers.hosts(each).contains(host))
        .forEach(confirmed::add);
    return Verdict.VERIFIED;
  }

  /**
   * Declares this node's database verified, or returns the verdict that prevents it.
   *
   * @param services the services that have no verified host
   */
  private Optional<Verdict> claim(List<String> services, Map<NodeId, Reply> statuses) {
    List<NodeId> rivals = hosts(services);
    for (NodeId rival : rivals) {
      if (!statuses.containsKey(rival)) {
        withdrawClaim();
        return Optional.of(waitFor(rival));
      }
    }
    Optional<Verdict> mismatch =
        compareWithStoppedHosts(services).or(() -> compareWithRecords(services));
    if (mismatch.isPresent()) {
      withdrawClaim();
      return mismatch;
    }
    List<NodeId> claimants =
        rivals.stream().filter(rival -> !has(statuses, rival, Status.UNVERIFIED)).toList();
    if (claimants.stream().anyMatch(claimant -> claimant.compareTo(self.id()) < 0)) {
      withdrawClaim();
      return Optional.of(Verdict.UNDECIDED);
    }
    if (status != Status.CLAIMING) {
      // A node whose database is unreachable must not delay the others with its claim.
      var unused = markers.read();
      status = Status.CLAIMING;
      return Optional.of(verify());
    }
    if (!claimants.isEmpty()) {
      return Optional.of(Verdict.UNDECIDED);
    }
    markers.create();
    return Optional.empty();
  }

  /** Returns a mismatch if the database has no marker of the hosts that a service has had. */
  private Optional<Verdict> compareWithStoppedHosts(List<String> services) {
    if (allowsSeparateH2()) {
      return Optional.empty();
    }
    for (String service : services) {
      Map<NodeId, String> hosts = seenHosts.getOrDefault(service, Map.of());
      if (!hosts.isEmpty()
          && hosts.keySet().stream().noneMatch(host -> markers.contains(marker(host)))) {
        String name = hosts.values().iterator().next();
        return Optional.of(Verdict.missingMarker(service, self.location(), name));
      }
    }
    return Optional.empty();
  }

  /** Returns a mismatch if the mesh remembers another database for one of the services. */
  private Optional<Verdict> compareWithRecords(List<String> services) {
    Optional<Map<String, StoreRecord>> records = peers.records();
    if (records.isEmpty()) {
      return Optional.of(Verdict.UNDECIDED);
    }
    for (String service : services) {
      StoreRecord record = records.get().get(service);
      if (record == null) {
        continue;
      }
      if (markers.identity().filter(record.identity()::equals).isPresent()) {
        if (!record.location().equals(self.location()) || !markers.contains(record.marker())) {
          warnOnce(Verdict.possibleCopy(service, self.location(), record));
        }
      } else if (record.identity().equals(self.replaces())) {
        warnOnce(Verdict.abandoned(service, self.location(), record));
      } else {
        return Optional.of(Verdict.otherIdentity(service, self.location(), record));
      }
    }
    return Optional.empty();
  }

  private void warnOnce(String warning) {
    if (warned.add(warning)) {
      warnings.accept(warning);
    }
  }

  /**
   * Returns the verdict for a host that does not respond or cannot write.
   *
   * @throws StoreUnavailableException if this node's database fails too, which is the likely cause
   */
  private Verdict waitFor(NodeId host) {
    var unused = markers.read();
    return Verdict.waiting(self.location(), peers.name(host));
  }

  private boolean allowsSeparateH2() {
    return self.development() && StateSettings.isInProcess(self.location());
  }

  private void withdrawClaim() {
    if (status == Status.CLAIMING) {
      status = Status.UNVERIFIED;
    }
  }

  private static boolean has(Map<NodeId, Reply> statuses, NodeId node, Status expected) {
    Reply reply = statuses.get(node);
    return reply != null && reply.status() == expected;
  }
}
