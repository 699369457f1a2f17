package io.actormesh.membership;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The identity of one incarnation of a node. A process that restarts at the same address has a
 * different incarnation and is therefore a different node: state recorded for the old process never
 * applies to the new process.
 *
 * @param address the cluster address of the node, as {@code host:port}
 * @param incarnation the random UID that Pekko generates each time the actor system starts
 * @hidden
 */
@ApiStatus.Internal
public record NodeId(String address, long incarnation) implements Comparable<NodeId> {

  private static final Pattern TEXT = Pattern.compile("(\\S.*)#([0-9a-f]{1,16})");

  private static final Comparator<NodeId> ORDER =
      Comparator.comparing(NodeId::address).thenComparingLong(NodeId::incarnation);

  public NodeId {
    if (address.isBlank()) {
      throw new IllegalArgumentException("address: '" + address + "' (expected: host:port)");
    }
  }

  /** Parses the result of {@link #toString}, and returns empty for any other text. */
  public static Optional<NodeId> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new NodeId(parts.group(1), Long.parseUnsignedLong(parts.group(2), 16)))
        : Optional.empty();
  }

  /** Compares by address and then by incarnation, which gives the same order on every node. */
  @Override
  public int compareTo(NodeId other) {
    return ORDER.compare(this, other);
  }

  /** Returns {@code host:port#incarnation}, with the incarnation in hexadecimal. */
  @Override
  public String toString() {
    return address + "#" + Long.toHexString(incarnation);
  }
}
