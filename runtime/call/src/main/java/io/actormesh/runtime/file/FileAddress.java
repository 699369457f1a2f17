package io.actormesh.runtime.file;

import io.actormesh.membership.NodeId;
import java.util.UUID;

/**
 * The location of a spooled file. Any member of the mesh that knows the ID can read the file, so
 * the ID must not appear in logs or errors.
 */
record FileAddress(NodeId node, UUID id) {

  static FileAddress parse(String text) {
    String[] parts = text.split(" ", 3);
    if (parts.length != 3) {
      throw new IllegalArgumentException("expected the address of a file");
    }
    return new FileAddress(
        new NodeId(parts[2], Long.parseLong(parts[1])), UUID.fromString(parts[0]));
  }

  String format() {
    return id + " " + node.incarnation() + " " + node.address();
  }

  @Override
  public String toString() {
    return node.address();
  }
}
