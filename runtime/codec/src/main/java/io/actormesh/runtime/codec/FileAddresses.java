package io.actormesh.runtime.codec;

import io.actormesh.runtime.contract.FileContents;

/**
 * Converts the contents of spooled files to and from the addresses that messages carry instead.
 * Implementations are thread-safe.
 */
public interface FileAddresses {

  /** The conversion outside of a node. It rejects every address. */
  FileAddresses UNSUPPORTED =
      new FileAddresses() {
        @Override
        public String addressOf(FileContents contents) {
          throw FieldProblem.unwritable(FileContents.STAYS_IN_MESH);
        }

        @Override
        public FileContents resolve(String address, long size, byte[] sha256) {
          throw FieldProblem.unreadable(FileContents.STAYS_IN_MESH);
        }
      };

  /** Returns the address at which other nodes can read contents that are not in memory. */
  String addressOf(FileContents contents);

  /**
   * Returns the contents at an address, without reading them.
   *
   * @throws RuntimeException if the address is malformed
   */
  FileContents resolve(String address, long size, byte[] sha256);
}
