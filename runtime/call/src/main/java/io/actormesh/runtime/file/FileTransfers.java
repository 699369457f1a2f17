package io.actormesh.runtime.file;

import io.actormesh.membership.NodeId;
import io.actormesh.runtime.codec.FileAddresses;
import io.actormesh.runtime.contract.FileContents;
import io.actormesh.runtime.link.InboundHandler;
import io.actormesh.runtime.link.Link;
import io.actormesh.runtime.time.Timers;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * A node's part in the transfer of spooled files. It has no thread or timer of its own, so it costs
 * nothing until a file is read. Thread-safe.
 */
public final class FileTransfers implements FileAddresses {

  private final NodeId self;
  private final SharedFiles shared;
  private final ChunkReads reads;

  /**
   * Creates an instance that can read remote files after {@link #setLinks}.
   *
   * @param name the name of this node
   * @param blocking reads the spool for other nodes
   */
  public FileTransfers(NodeId self, String name, Timers timers, Executor blocking) {
    this.self = self;
    this.shared = new SharedFiles(blocking);
    this.reads = new ChunkReads(self, name, timers);
  }

  public void setLinks(Function<NodeId, Link> links) {
    reads.setLinks(links);
  }

  /** Returns a handler that serves reads of this node's files, and passes on all other calls. */
  public InboundHandler before(InboundHandler services) {
    return call -> (ChunkCall.isChunkCall(call) ? shared : services).onCall(call);
  }

  @Override
  public String addressOf(FileContents contents) {
    return contents instanceof RemoteContents remote
        ? remote.address.format()
        : new FileAddress(self, shared.share((FileContents.Spooled) contents)).format();
  }

  @Override
  public FileContents resolve(String text, long size, byte[] sha256) {
    FileAddress address = FileAddress.parse(text);
    FileContents local = shared.find(address.id());
    return local != null ? local : new RemoteContents(address, size, sha256, reads);
  }
}
