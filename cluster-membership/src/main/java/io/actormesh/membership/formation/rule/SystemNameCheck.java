package io.actormesh.membership.formation.rule;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.formation.settings.HostPort;
import io.actormesh.runtime.logging.NonBlockingLogger;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.Address;

/**
 * Explains join failures that are caused by different actor system names. Pekko drops the handshake
 * of a node with another system name without a response. Only a contact point reveals the other
 * node's name; for a seed node, the mismatch can only be suspected. Thread-safe.
 */
public final class SystemNameCheck {

  private static final NonBlockingLogger LOG = NonBlockingLogger.of(SystemNameCheck.class);

  /** The number of unanswered probes before a warning. A starting node may miss the first ones. */
  private static final int PROBES_BEFORE_WARNING = 3;

  private static final String FIX =
      "Pass the same name to MeshNodeBuilder.systemName on all nodes. To change the name, stop all"
          + " nodes first.";

  private final Address self;

  @GuardedBy("this") private final Map<String, Integer> unansweredProbes = new HashMap<>();

  @GuardedBy("this") private final Map<String, String> otherNames = new TreeMap<>();

  public SystemNameCheck(Address self) {
    this.self = self;
  }

  /** Records the cluster address that a contact point has reported. */
  public synchronized void onAddress(Address node) {
    String address = HostPort.of(node).toString();
    if (node.system().equals(self.system())) {
      otherNames.remove(address);
    } else if (otherNames.put(address, node.system()) == null) {
      LOG.error("{}", mismatch(address, node.system()));
    }
  }

  /** Records the results of one round of probes, by cluster address. */
  public synchronized void onProbes(Map<String, ProbeResult> results) {
    unansweredProbes.keySet().retainAll(results.keySet());
    results.forEach(
        (address, result) -> {
          if (result.status() != NodeStatus.UNRESPONSIVE) {
            unansweredProbes.remove(address);
          } else if (unansweredProbes.merge(address, 1, Integer::sum) == PROBES_BEFORE_WARNING) {
            LOG.warn("{}", suspicion(address));
          }
        });
  }

  /**
   * Returns a description of a known or suspected mismatch, or an empty string if there is none.
   */
  public synchronized String problem() {
    return otherNames.entrySet().stream()
        .findFirst()
        .map(other -> mismatch(other.getKey(), other.getValue()))
        .or(() -> unansweredProbes.keySet().stream().sorted().findFirst().map(this::suspicion))
        .orElse("");
  }

  private String mismatch(String address, String name) {
    return String.format(
        Locale.ROOT,
        "Actor system name mismatch: the name is '%s' on %s but '%s' on this node. %s",
        name,
        address,
        self.system(),
        FIX);
  }

  private String suspicion(String address) {
    return address
        + " accepts connections but does not respond. Check that both nodes have the same MESH_SECRET,"
        + " or the same TLS settings. Unless that node is overloaded, differs in"
        + " its address, cannot connect back through a firewall, loses large packets to a wrong MTU, or runs Pekko"
        + " without Actormesh, the remaining cause is that its actor system name is not '"
        + self.system()
        + "', and its log contains 'Dropping Handshake Request'. "
        + FIX;
  }
}
