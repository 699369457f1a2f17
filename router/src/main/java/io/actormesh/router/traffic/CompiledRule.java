package io.actormesh.router.traffic;

import io.actormesh.router.CallAttribute;
import io.actormesh.router.Endpoint;
import io.actormesh.router.RoutedCall;
import io.actormesh.router.balance.Picker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A traffic rule with its groups resolved to pickers. */
final class CompiledRule {

  final CallMatch when;
  final String description;
  private final WeightedSplit split;
  private final Group[] groups;
  private final @Nullable CallAttribute key;
  final TrafficRule.Fallback fallback;
  private final Picker defaultPicker;
  private final RandomGenerator random;
  final List<String> remoteClusters = new ArrayList<>();
  private final boolean remoteAllowed;

  /** A bit mask of the groups that are remote clusters. */
  private final long remoteGroups;

  CompiledRule(
      TrafficRule rule,
      String description,
      List<Group> groups,
      Picker defaultPicker,
      boolean remoteAllowed,
      RandomGenerator random) {
    this.when = rule.when();
    this.description = description;
    this.split = new WeightedSplit(rule.split());
    this.groups = groups.toArray(Group[]::new);
    this.key = rule.key().orElse(null);
    this.fallback = rule.fallback();
    this.defaultPicker = defaultPicker;
    this.random = random;
    this.remoteAllowed = remoteAllowed;
    long mask = 0;
    int index = 0;
    for (String name : rule.split().keySet()) {
      Optional<String> cluster = ClusterTarget.remoteCluster(name);
      cluster.ifPresent(remoteClusters::add);
      mask |= cluster.isPresent() ? 1L << index : 0;
      index++;
    }
    this.remoteGroups = mask;
  }

  /** Returns whether the call matches the rule and may be sent to at least one of its groups. */
  boolean appliesTo(RoutedCall call) {
    return when.matches(call) && Long.bitCount(excludedGroups(call)) < groups.length;
  }

  /** Returns the mask of the remote clusters if the call must stay in this cluster, or else 0. */
  private long excludedGroups(RoutedCall call) {
    return remoteGroups == 0 || (remoteAllowed && call.mayLeaveCluster()) ? 0 : remoteGroups;
  }

  /**
   * Picks an endpoint from the first group that has an endpoint that accepts new calls. If none of
   * the rule's groups has such an endpoint, returns a last resort, such as a draining endpoint, or
   * empty.
   */
  Optional<Endpoint> pick(RoutedCall call) {
    long value = splitKey(call);
    Optional<Endpoint> lastResort = Optional.empty();
    long triedGroups = excludedGroups(call);
    int maxGroups =
        fallback == TrafficRule.Fallback.NONE ? 1 : groups.length - Long.bitCount(triedGroups);
    for (int i = 0; i < maxGroups; i++) {
      int next = split.choose(value, triedGroups);
      triedGroups |= 1L << next;
      Optional<Endpoint> picked = groups[next].picker().pick(call);
      if (picked.isPresent() && picked.get().selectable()) {
        return picked;
      }
      lastResort = lastResort.isPresent() ? lastResort : picked;
    }
    return fallback == TrafficRule.Fallback.ANY
        ? pickFromAllEndpoints(lastResort, call)
        : lastResort;
  }

  private Optional<Endpoint> pickFromAllEndpoints(Optional<Endpoint> lastResort, RoutedCall call) {
    Optional<Endpoint> picked = defaultPicker.pick(call);
    boolean selectable = picked.isPresent() && picked.get().selectable();
    return selectable || lastResort.isEmpty() ? picked : lastResort;
  }

  /** Picks from the first group, in the call's order of preference, that contains the peer. */
  Optional<Endpoint> pickInGroupOf(Endpoint peer, RoutedCall call) {
    long value = splitKey(call);
    long triedGroups = remoteGroups;
    while (Long.bitCount(triedGroups) < groups.length) {
      int next = split.choose(value, triedGroups);
      if (groups[next].selector().matches(peer.info())) {
        return groups[next].picker().pick(call);
      }
      triedGroups |= 1L << next;
    }
    return fallback == TrafficRule.Fallback.ANY ? defaultPicker.pick(call) : Optional.empty();
  }

  boolean admits(Endpoint endpoint, RoutedCall call) {
    return groups[split.choose(splitKey(call), excludedGroups(call))]
        .selector()
        .matches(endpoint.info());
  }

  boolean isOutsideSubset(Endpoint endpoint, RoutedCall call) {
    return groups[split.choose(splitKey(call), excludedGroups(call))]
        .picker()
        .isOutsideSubset(endpoint, call);
  }

  boolean reaches(Endpoint endpoint, RoutedCall call) {
    if (fallback == TrafficRule.Fallback.ANY) {
      return true;
    }
    if (fallback == TrafficRule.Fallback.NONE && affinityHash(call) != 0) {
      return admits(endpoint, call);
    }
    for (Group group : groups) {
      if (group.selector().matches(endpoint.info())) {
        return true;
      }
    }
    return false;
  }

  private long splitKey(RoutedCall call) {
    long hash = affinityHash(call);
    return hash == 0 ? random.nextLong() : hash;
  }

  /** Returns the hash that determines the call's group, or 0 if the group is chosen at random. */
  private long affinityHash(RoutedCall call) {
    long hash = key == null ? call.key() : key.hash(call);
    return hash == 0 ? call.session() : hash;
  }

  /** A target of a rule and the picker for its endpoints. */
  record Group(Selector selector, Picker picker) {

    /**
     * The placeholder for an undefined group name, which matches no endpoint. Policy validation
     * normally rejects such names.
     */
    static final Group UNKNOWN = new Group(Selector.of("", "unknown"), call -> Optional.empty());

    /** Returns the group of a remote cluster, which matches no local endpoint. */
    static Group remote(Picker picker) {
      return new Group(UNKNOWN.selector(), picker);
    }
  }
}
