package io.actormesh.it;

import io.actormesh.runtime.node.MeshNode;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.cluster.Cluster;

/** A node that removes itself from the cluster and whose actor system never terminates. */
public final class RemovedStuckNode {

  private RemovedStuckNode() {}

  public static void main(String[] args) {
    MeshNode node = MeshNode.builder().start();
    // The node would abandon the actor of a service.
    var unused = node.system().systemActorOf(StuckNode.neverStopping(), "stuck", Props.empty());
    Cluster cluster = Cluster.get(node.system().classicSystem());
    cluster.down(cluster.selfAddress());
  }
}
