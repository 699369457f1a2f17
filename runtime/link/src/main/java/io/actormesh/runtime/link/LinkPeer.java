package io.actormesh.runtime.link;

/**
 * The address and identity of a peer.
 *
 * @param name the display name of the node
 * @param nodeAddress the cluster address of the node, as {@code host:port}
 * @param incarnation the UID of the node's cluster member, which changes on every restart
 * @param linkHost the host to connect to
 * @param linkPort the port to connect to
 */
public record LinkPeer(
    String name, String nodeAddress, long incarnation, String linkHost, int linkPort) {}
