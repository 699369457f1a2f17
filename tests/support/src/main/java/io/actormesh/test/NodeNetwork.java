package io.actormesh.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * A set of Linux network namespaces, one per node, connected by a bridge in the namespace of the
 * calling process. Requires root privileges.
 *
 * <p>Traffic between two nodes can be dropped silently in one direction by sending it to an unused
 * MAC address.
 */
public final class NodeNetwork {

  /**
   * The address prefix. RFC 5737 reserves this range for documentation, so no real network uses it.
   */
  private static final String ADDRESS_PREFIX = "192.0.2.";

  private static final int BRIDGE_ADDRESS = 100;
  private static final String HARDWARE_ADDRESS = "02:00:00:00:00:";
  private static final int UNUSED_HARDWARE_ADDRESS = 0xff;

  private final int nodes;
  private final List<Integer> rejecting = new ArrayList<>();

  public NodeNetwork(int nodes) {
    this.nodes = nodes;
    ip(
        List.of(),
        "link set lo up",
        "link add mesh type bridge",
        "address add " + ADDRESS_PREFIX + BRIDGE_ADDRESS + "/24 dev mesh",
        "link set mesh up");
    IntStream.range(0, nodes).forEach(this::connect);
  }

  private void connect(int node) {
    Program.of("ip", "netns", "add", namespace(node)).run().assertSuccess();
    ip(
        List.of(),
        "link add v" + node + " type veth peer name eth0 netns " + namespace(node),
        "link set v" + node + " master mesh up");
    ip(
        List.of("-n", namespace(node)),
        "link set lo up",
        "link set eth0 address " + hardwareAddress(node),
        "address add " + address(node) + "/24 dev eth0",
        "link set eth0 up");
    heal(node);
  }

  public static String address(int node) {
    return ADDRESS_PREFIX + (node + 1);
  }

  /** Returns the address at which the nodes reach the servers of the calling process. */
  public static String bridgeAddress() {
    return ADDRESS_PREFIX + BRIDGE_ADDRESS;
  }

  /** Returns the command prefix that runs a program in the node's network namespace. */
  public static List<String> inNamespace(int node) {
    return List.of("ip", "netns", "exec", namespace(node));
  }

  /** Drops all packets that node {@code from} sends to node {@code to}. */
  public void cut(int from, int to) {
    ip(List.of("-n", namespace(from)), route(to, UNUSED_HARDWARE_ADDRESS));
  }

  /** Drops all packets to and from a node permanently, as if its host had been switched off. */
  public void unplug(int node) {
    ip(List.of(), "link set v" + node + " down");
  }

  /** Resets all connections from other nodes to a node, which itself sees only silence. */
  public void reject(int node) {
    String peers = address(0) + "-" + address(nodes - 1);
    nft(
        node,
        """
        table ip firewall {
          chain in { type filter hook input priority 0; iif eth0 ip saddr %s meta l4proto tcp reject with tcp reset; }
          chain out { type filter hook output priority 0; oif eth0 ip daddr %s tcp flags & rst == 0 drop; }
        }
        """
            .replace("%s", peers));
    rejecting.add(node);
  }

  /** Drops all packets that a node sends to a port at the {@link #bridgeAddress}. */
  public void cutServer(int node, int port) {
    nft(
        node,
        "table ip firewall {\nchain out { type filter hook output priority 0; ip daddr "
            + (bridgeAddress() + " tcp dport " + port + " drop; }\n}\n"));
    rejecting.add(node);
  }

  /** Drops all packets that arrive at a port of a node. */
  public void closePort(int node, int port) {
    nft(
        node,
        "table ip firewall {\nchain in { type filter hook input priority 0; iif eth0 tcp dport "
            + (port + " drop; }\n}\n"));
    rejecting.add(node);
  }

  private static void nft(int node, String rules) {
    Program.of("nft", "-f", "-").prefix(inNamespace(node)).input(rules).run().assertSuccess();
  }

  public void heal() {
    rejecting.forEach(node -> nft(node, "flush ruleset\n"));
    rejecting.clear();
    IntStream.range(0, nodes).forEach(this::heal);
  }

  private void heal(int node) {
    ip(
        List.of("-n", namespace(node)),
        IntStream.range(0, nodes)
            .filter(other -> other != node)
            .mapToObj(other -> route(other, other + 1))
            .toArray(String[]::new));
  }

  private static String route(int node, int hardware) {
    return String.format(
        Locale.ROOT,
        "neigh replace %s lladdr %s%02x dev eth0 nud permanent",
        address(node),
        HARDWARE_ADDRESS,
        hardware);
  }

  private static String hardwareAddress(int node) {
    return String.format(Locale.ROOT, "%s%02x", HARDWARE_ADDRESS, node + 1);
  }

  private static String namespace(int node) {
    return "node-" + node;
  }

  private static void ip(List<String> options, String... lines) {
    String batch = String.join("\n", lines) + "\n";
    Program.of("ip").arguments(options).arguments("-batch", "-").input(batch).run().assertSuccess();
  }

  /**
   * Returns the command prefix that runs a program in new network, mount and PID namespaces, which
   * are destroyed when the program exits.
   */
  public static List<String> isolated() {
    return List.of(
        "unshare",
        "--net",
        "--mount",
        "--pid",
        "--fork",
        "--kill-child",
        "--mount-proc",
        "sh",
        "-c",
        // The ip command stores its namespaces under /run.
        "mount -t tmpfs none /run && exec \"$@\"",
        "sh");
  }

  /** Returns whether a command succeeds in a new network namespace. */
  public static boolean succeeds(String... command) {
    return Program.of(command).prefix(isolated()).succeeds();
  }
}
