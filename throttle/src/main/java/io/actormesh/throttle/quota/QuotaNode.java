package io.actormesh.throttle.quota;

import static java.util.Objects.requireNonNull;

import io.actormesh.throttle.Rate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * One node's part of the distributed quota protocol. Calls are admitted locally, and shares are
 * exchanged in the background.
 *
 * <p>Every node may use its equal share, the limit divided by the number of nodes, without
 * coordination. Unused capacity is leased to nodes that need more. Each key has a coordinator node,
 * which collects usage and demand reports on every tick and grants leases by max-min fairness. The
 * coordinator also corrects for past overuse and underuse, so that the long-term rate matches the
 * limit.
 *
 * <p>Failures are handled as follows:
 *
 * <ul>
 *   <li>A node that receives no new lease keeps its current rate for {@link #LEASE_DURATION} and
 *       then reverts to its equal share.
 *   <li>During a network partition, as reported by {@link QuotaMembers}, each side divides only the
 *       sum of its own nodes' equal shares. The total therefore stays within the limit until one
 *       side removes the other; see {@link QuotaMembers#withoutMajority}.
 *   <li>The equal share of a failed node is released when the node is removed from the cluster. Its
 *       lease is released after {@link #LEASE_DURATION}.
 *   <li>If a coordinator fails, another node starts a new account for the key within two ticks.
 * </ul>
 *
 * <p>{@link #quota}, {@link #streamQuota}, {@link #streamQuotas} and the returned quotas are
 * thread-safe. All other methods must be called by one thread at a time.
 */
public final class QuotaNode {

  /** The interval at which nodes report their usage and coordinators grant leases. */
  public static final Duration TICK_INTERVAL = Duration.ofMillis(100);

  /** The time for which a lease is valid without renewal. */
  public static final Duration LEASE_DURATION = Duration.ofSeconds(1);

  private final Map<String, Quota> quotas = new ConcurrentHashMap<>();
  private final Map<String, StreamQuota> streamQuotas = new ConcurrentHashMap<>();
  private final Map<Key, QuotaAccount> accounts = new HashMap<>();
  private volatile QuotaMembers members;
  private volatile Runnable wake = () -> {};
  private long settledNanos;

  private record Key(String quota, long key) {}

  /** Creates a node that initially has no peers. */
  public QuotaNode(String self, long nowNanos) {
    this.members = QuotaMembers.singleNode(self);
    this.settledNanos = nowNanos;
  }

  /**
   * Sets the listener that is invoked when {@link #tick} must run ahead of schedule. The listener
   * should arrange for a tick within about 10 ms. It may run on any thread and must be fast.
   */
  public void onEarlyTickNeeded(Runnable listener) {
    wake = listener;
  }

  /**
   * Returns the quota with the given identifier, creating it if necessary, and sets its limit.
   *
   * @param id the identifier of the quota, which is the same on all nodes
   * @param name the name of the quota, which is reported in rejections
   */
  public Quota quota(String id, String name, Rate limit) {
    Quota quota =
        requireNonNull(quotas.computeIfAbsent(id, absentKey -> new Quota(id, name, limit, this)));
    quota.limit(limit);
    wake();
    return quota;
  }

  /**
   * Returns the stream quota with the given name, creating it if necessary.
   *
   * @param onConflict receives a warning when another node declares a different limit; must not
   *     block
   * @throws IllegalArgumentException if the quota exists with a different limit
   */
  public StreamQuota streamQuota(
      String name, Rate limit, Consumer<String> onConflict, long nowNanos) {
    QuotaDeclaration declared =
        new QuotaDeclaration(name, limit.permits() * 1e9 / limit.period().toNanos(), limit.burst());
    StreamQuota quota =
        requireNonNull(
            streamQuotas.computeIfAbsent(
                StreamQuota.id(name), id -> new StreamQuota(declared, this, onConflict, nowNanos)));
    if (!quota.declared().equals(declared)) {
      throw new IllegalArgumentException(
          "rate of the stream quota '"
              + name
              + "': "
              + declared.describe()
              + " (expected: "
              + quota.declared().describe()
              + ", which this node has already declared). Use the same Rate or another name.");
    }
    return quota;
  }

  /** Returns the stream quotas that this node has declared. */
  public List<StreamQuota> streamQuotas() {
    return List.copyOf(streamQuotas.values());
  }

  /**
   * Returns whether this node neither uses nor coordinates a quota, and therefore needs no ticks.
   */
  public boolean isIdle() {
    return quotas.isEmpty()
        && accounts.isEmpty()
        && streamQuotas.values().stream().allMatch(StreamQuota::isIdle);
  }

  /** Updates the set of nodes that share the quotas. */
  public void members(QuotaMembers next, long nowNanos) {
    if (!next.equals(members)) {
      members = next;
      // A membership change may assign keys to different coordinators. A new coordinator waits two
      // ticks for reports from all nodes before it grants leases.
      settledNanos = nowNanos + 2 * TICK_INTERVAL.toNanos();
      accounts.keySet().removeIf(key -> !coordinator(key.quota(), key.key()).equals(next.self()));
    }
  }

  /** Processes a message from another node. */
  public void receive(String from, QuotaMessage message, long nowNanos) {
    message.needs().forEach(report -> receive(from, report, nowNanos));
    message.leases().forEach(lease -> receive(lease, nowNanos));
    for (QuotaDeclaration declared : message.declarations()) {
      StreamQuota quota = streamQuotas.get(StreamQuota.id(declared.name()));
      if (quota != null) {
        quota.receive(from, declared, nowNanos);
      }
    }
  }

  /**
   * Runs one round of the protocol and returns the messages to send. Must be called every {@link
   * #TICK_INTERVAL} and whenever an early tick is requested.
   */
  public List<QuotaMessage> tick(long nowNanos) {
    QuotaMessageBatcher batch = new QuotaMessageBatcher();
    quotas.values().forEach(quota -> reportDemand(quota, batch, nowNanos));
    tickStreamQuotas(batch, nowNanos);
    accounts.forEach(
        (key, account) ->
            account.tick(
                members,
                nowNanos,
                (node, perSecond) -> {
                  QuotaLease lease = new QuotaLease(key.quota(), key.key(), perSecond);
                  if (node.equals(members.self())) {
                    receive(lease, nowNanos);
                  } else {
                    batch.add(node, lease);
                  }
                }));
    accounts.values().removeIf(account -> account.isExpired(nowNanos));
    return batch.build();
  }

  private void reportDemand(Quota quota, QuotaMessageBatcher batch, long nowNanos) {
    ShareRate clusterRate = quota.clusterRate();
    ShareRate equalShare = quota.equalShare();
    quota
        .shares()
        .forEach(
            share -> {
              QuotaDemand report = share.tick(quota.id(), clusterRate, equalShare, nowNanos);
              if (report != null) {
                send(report, batch, nowNanos);
              }
              if (share.expired()) {
                quota.shares().remove(share);
              }
            });
  }

  private void tickStreamQuotas(QuotaMessageBatcher batch, long nowNanos) {
    List<QuotaDeclaration> declarations = new ArrayList<>();
    for (StreamQuota quota : streamQuotas.values()) {
      QuotaDemand report = quota.tick(nowNanos);
      if (report != null) {
        send(report, batch, nowNanos);
      }
      if (quota.announce(nowNanos)) {
        declarations.add(quota.declared());
      }
    }
    batch.broadcast(members, declarations);
  }

  private void send(QuotaDemand report, QuotaMessageBatcher batch, long nowNanos) {
    String coordinator = coordinator(report.quota(), report.key());
    if (coordinator.equals(members.self())) {
      receive(coordinator, report, nowNanos);
    } else {
      batch.add(coordinator, report);
    }
  }

  private void receive(String node, QuotaDemand report, long nowNanos) {
    accounts
        .computeIfAbsent(
            new Key(report.quota(), report.key()),
            absentKey -> new QuotaAccount(nowNanos, settledNanos))
        .onReport(node, report, nowNanos);
    if (report.pressing() && !node.equals(members.self())) {
      wake.run();
    }
  }

  private void receive(QuotaLease lease, long nowNanos) {
    Quota quota = quotas.get(lease.quota());
    if (quota != null) {
      quota.lease(lease, nowNanos);
    }
    StreamQuota streamQuota = streamQuotas.get(lease.quota());
    if (streamQuota != null) {
      streamQuota.lease(lease, nowNanos);
    }
  }

  private String coordinator(String quota, long key) {
    return members.coordinator(quota, key);
  }

  QuotaMembers members() {
    return members;
  }

  void wake() {
    wake.run();
  }
}
