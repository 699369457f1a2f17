package io.actormesh.runtime.controller;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.LWWMap;
import org.apache.pekko.cluster.ddata.LWWMapKey;
import org.apache.pekko.cluster.ddata.SelfUniqueAddress;
import org.apache.pekko.util.ByteString;

/**
 * The layout of policies in Distributed Data. One map holds the policy names. Each policy has a
 * separate map to keep messages small, because the replicator sends a whole map in one message.
 * {@link StoredPolicy#order()} serves as the last-writer-wins clock, so the later revision wins.
 */
final class PolicyTable {

  static final Key<LWWMap<String, ByteString>> NAMES = LWWMapKey.create("actormesh-policies");

  private static final String PREFIX = "actormesh-policy-";
  private static final String CONTENT = "content";

  private PolicyTable() {}

  static Key<LWWMap<String, ByteString>> keyOf(String policy) {
    return LWWMapKey.create(PREFIX + policy);
  }

  /** Returns the names of all policies. */
  static Set<String> names(LWWMap<String, ByteString> names) {
    return names.getEntries().keySet();
  }

  static LWWMap<String, ByteString> withName(
      LWWMap<String, ByteString> names, SelfUniqueAddress writer, String policy) {
    return names.getEntries().containsKey(policy)
        ? names
        : names.put(writer, policy, ByteString.emptyByteString());
  }

  static Optional<StoredPolicy> read(LWWMap<String, ByteString> map) {
    ByteString content = map.getEntries().get(CONTENT);
    if (content == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(PolicyJson.read(content.toArray()));
    } catch (IOException e) {
      throw new IllegalStateException("Failed to read a policy from Distributed Data", e);
    }
  }

  static LWWMap<String, ByteString> write(
      LWWMap<String, ByteString> map, SelfUniqueAddress writer, StoredPolicy policy) {
    long order = policy.order();
    Optional<StoredPolicy> existing = read(map);
    if (existing.isPresent() && existing.get().order() >= order) {
      return map;
    }
    return map.put(
        writer, CONTENT, ByteString.fromArray(PolicyJson.write(policy)), (before, value) -> order);
  }
}
