package io.actormesh.it.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.actormesh.testkit.jvm.JvmNode;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * The faults that stop nodes. A start costs many CPU seconds, so a lost node is replaced only when
 * another fault needs it. Each method returns the evidence that its fault occurred.
 */
final class NodeFaults {

  private static final Pattern VOTER = Pattern.compile("(?m)^mesh_cluster_arbiter_up.* 1(\\.0)?$");

  private final Run run;
  private final Deployment deployment;
  private final Workloads workloads;
  private final Random random;

  NodeFaults(Run run, Workloads workloads) {
    this.run = run;
    this.deployment = run.deployment();
    this.workloads = workloads;
    this.random = new Random(run.schedule().seed());
  }

  /** Adds a node if the mesh would not survive the loss of one. */
  void ensureSpareNode() {
    if (deployment.nodes().size() < (deployment.hasArbiter() ? 2 : 3)) {
      var unused = deployment.addNode();
      awaitVoters();
    }
  }

  String crash() throws Exception {
    List<JvmNode> nodes = deployment.nodes();
    return kill(Fault.CRASH, nodes.get(random.nextInt(nodes.size())));
  }

  String joinAndCrash() throws Exception {
    JvmNode newcomer = deployment.addNode();
    awaitVoters();
    return kill(Fault.JOIN_AND_CRASH, newcomer);
  }

  private String kill(Fault fault, JvmNode victim) throws Exception {
    workloads.interrupt(fault, List.of(victim));
    deployment.kill(victim);
    workloads.call(workload -> workload.during(fault));
    return victim.name() + " exited with code 137";
  }

  String pause() throws Exception {
    JvmNode victim = deployment.nodes().get(0);
    workloads.interrupt(Fault.PAUSE, List.of(victim));
    deployment.suspend(victim);
    workloads.call(workload -> workload.during(Fault.PAUSE));
    victim.sigcont();
    return "%s resumed after its removal, and exited with code %d"
        .formatted(victim.name(), victim.awaitEnd(Run.TIMEOUT));
  }

  String drain() throws Exception {
    JvmNode leaving = deployment.nodes().get(0);
    JvmNode other = deployment.nodes().get(1);
    String path = "/mesh/v1/nodes/" + leaving.name() + "/drain";
    deployment.drain(
        leaving,
        () -> assertThat(run.client().admin(other, "POST", path, "").status()).isEqualTo(202));
    deployment.restart(leaving);
    onJoined(Fault.DRAIN);
    return leaving.name() + " drained and restarted";
  }

  /**
   * Replaces all nodes with nodes of the selected release. One new node joins first. Each former
   * node then drains, and restarts in place while the mesh has fewer than {@code size} nodes.
   */
  String replaceAll(Fault fault, int size) throws Exception {
    List<JvmNode> former = deployment.nodes();
    var unused = deployment.addNode();
    onJoined(fault);
    for (JvmNode node : former) {
      deployment.drain(node, node::sigterm);
      if (deployment.nodes().size() < size) {
        deployment.restart(node);
        onJoined(fault);
      }
    }
    return former + " drained and were replaced by " + deployment.nodes();
  }

  private void onJoined(Fault fault) throws Exception {
    awaitVoters();
    workloads.call(
        workload -> {
          workload.during(fault);
          workload.awaitProgress();
        });
  }

  /** Waits until each node has a vote in the arbiter, which only a voter can give to a new node. */
  void awaitVoters() {
    if (deployment.hasArbiter()) {
      for (JvmNode node : deployment.nodes()) {
        Run.await(
            "the vote of " + node,
            () -> VOTER.matcher(run.client().admin(node, "GET", "/metrics", "").body()).find());
      }
    }
  }
}
