package io.actormesh.membership.lease;

import io.actormesh.membership.NodeId;
import io.actormesh.membership.lease.LeaseHeartbeat.Echo;
import io.actormesh.membership.lease.LeaseHeartbeat.Opinions;
import io.actormesh.membership.lease.LeaseHeartbeat.Request;
import io.actormesh.membership.lease.LeaseHeartbeat.Vote;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/**
 * The encoding of a {@link LeaseHeartbeat}. The other control messages use Jackson, which takes
 * several times as long until the JIT compiler has run. A starting node with little CPU time would
 * then fall behind on its heartbeats.
 *
 * <p>The manifest is the format version. A reader ignores the bytes after the last field that it
 * knows, and a count precedes the added fields, so adding needs no new version.
 */
public final class HeartbeatFormat extends SerializerWithStringManifest {

  private static final int IDENTIFIER = 735_502;
  private static final String VERSION = "1";
  private static final List<Standing> STANDINGS =
      List.of(Standing.STARTING, Standing.READY, Standing.ESTABLISHED);

  /** The filler is random, so that a tunnel cannot compress it. */
  private static final byte[] PADDING = new byte[2_048];

  static {
    new SplittableRandom(PADDING.length).nextBytes(PADDING);
  }

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object message) {
    return VERSION;
  }

  @Override
  public byte[] toBinary(Object message) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
    try {
      write((LeaseHeartbeat) message, new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) throws NotSerializableException {
    if (!manifest.equals(VERSION)) {
      throw new NotSerializableException(
          "Unknown lease heartbeat format '" + manifest + "': this release supports " + VERSION);
    }
    try {
      return read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException | IllegalArgumentException e) {
      throw new NotSerializableException("Invalid lease heartbeat: " + e);
    }
  }

  private static void write(LeaseHeartbeat heartbeat, DataOutputStream out) throws IOException {
    writeNode(heartbeat.from(), out);
    out.writeLong(heartbeat.to());
    Request request = heartbeat.request();
    out.writeLong(request.sentAt());
    out.writeLong(request.hold());
    out.writeBoolean(request.early());
    out.writeBoolean(request.confirmed());
    out.writeLong(request.startedAt());
    Echo echo = heartbeat.echo();
    out.writeBoolean(echo != null);
    if (echo != null) {
      out.writeLong(echo.sentAt());
      out.writeLong(echo.delay());
      out.writeLong(echo.hold());
      out.writeLong(echo.extension());
    }
    out.writeLong(heartbeat.token());
    out.writeBoolean(heartbeat.urgent());
    Opinions opinions = heartbeat.opinions();
    out.writeBoolean(opinions != null);
    if (opinions != null) {
      writeOpinions(opinions, out);
    }
    out.writeBoolean(heartbeat.padded());
    // The number of bytes that follow before the padding.
    out.writeShort(1);
    out.writeByte(STANDINGS.indexOf(heartbeat.standing()));
    if (heartbeat.padded()) {
      out.write(PADDING);
    }
  }

  private static LeaseHeartbeat read(DataInputStream in) throws IOException {
    return new LeaseHeartbeat(
        readNode(in),
        in.readLong(),
        new Request(
            in.readLong(), in.readLong(), in.readBoolean(), in.readBoolean(), in.readLong()),
        in.readBoolean()
            ? new Echo(in.readLong(), in.readLong(), in.readLong(), in.readLong())
            : null,
        in.readLong(),
        in.readBoolean(),
        in.readBoolean()
            ? new Opinions(readNodes(in), readNodes(in), readNodes(in), readVotes(in))
            : null,
        in.readBoolean(),
        readStanding(in));
  }

  private static Standing readStanding(DataInputStream in) throws IOException {
    // The standing is the first of the counted bytes.
    in.skipNBytes(Short.BYTES);
    int ordinal = in.readUnsignedByte();
    if (ordinal >= STANDINGS.size()) {
      throw new IOException("unknown standing " + ordinal);
    }
    return STANDINGS.get(ordinal);
  }

  private static void writeOpinions(Opinions opinions, DataOutputStream out) throws IOException {
    for (List<NodeId> nodes : List.of(opinions.late(), opinions.broken(), opinions.accused())) {
      out.writeShort(nodes.size());
      for (NodeId node : nodes) {
        writeNode(node, out);
      }
    }
    out.writeShort(opinions.revoked().size());
    for (Vote vote : opinions.revoked()) {
      writeNode(vote.member(), out);
      out.writeLong(vote.expiresIn());
      out.writeBoolean(vote.counts());
      out.writeBoolean(vote.stopped());
    }
  }

  private static List<Vote> readVotes(DataInputStream in) throws IOException {
    List<Vote> votes = new ArrayList<>();
    for (int remaining = in.readUnsignedShort(); remaining > 0; remaining--) {
      votes.add(new Vote(readNode(in), in.readLong(), in.readBoolean(), in.readBoolean()));
    }
    return votes;
  }

  private static List<NodeId> readNodes(DataInputStream in) throws IOException {
    List<NodeId> nodes = new ArrayList<>();
    for (int remaining = in.readUnsignedShort(); remaining > 0; remaining--) {
      nodes.add(readNode(in));
    }
    return nodes;
  }

  private static void writeNode(NodeId node, DataOutputStream out) throws IOException {
    out.writeUTF(node.address());
    out.writeLong(node.incarnation());
  }

  private static NodeId readNode(DataInputStream in) throws IOException {
    return new NodeId(in.readUTF(), in.readLong());
  }
}
