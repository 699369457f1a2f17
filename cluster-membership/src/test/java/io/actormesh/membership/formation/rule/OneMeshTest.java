package io.actormesh.membership.formation.rule;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.actormesh.membership.formation.known.KnownMesh;
import io.actormesh.membership.formation.known.KnownMeshSaver;
import io.actormesh.membership.formation.known.RememberedCluster;
import io.actormesh.membership.formation.known.SimulatedDisk;
import io.actormesh.membership.formation.known.SimulatedDisk.State;
import io.actormesh.membership.formation.rule.FormationRule.Verdict;
import io.actormesh.membership.formation.rule.ProbeResult.NodeStatus;
import io.actormesh.membership.quorum.Majority;
import io.actormesh.test.Tier;
import io.actormesh.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/**
 * Verifies that no sequence of network partitions, crashes, restarts and disk faults produces a
 * second mesh. In the model, the members of a mesh resolve a partition as the split brain resolver
 * does, and downed nodes are restarted.
 */
class OneMeshTest {

  private static final int NODES = 5;
  private static final Majority MAJORITY =
      Majority.of(ConfigFactory.parseString("active-strategy = " + Majority.KEEP_MAJORITY));

  /** A model of the network and of each node's state and saved member list. */
  private static final class Model {

    private final int seeds;
    private final int[] side = new int[NODES];
    private final boolean[] up = new boolean[NODES];
    private final KnownMesh[] known = new KnownMesh[NODES];
    private final List<Set<Integer>> meshes = new ArrayList<>();
    private final VirtualTime time = new VirtualTime();
    private final SimulatedDisk[] disks = new SimulatedDisk[NODES];
    private final KnownMeshSaver[] savers = new KnownMeshSaver[NODES];
    private boolean ignoresMarks;
    private long now = 1;

    Model(int seeds) {
      this(seeds, NODES);
    }

    Model(int seeds, int running) {
      this.seeds = seeds;
      Arrays.setAll(disks, node -> new SimulatedDisk());
      IntStream.range(0, NODES).forEach(this::restart);
      Arrays.fill(up, 0, running, true);
      settle();
    }

    void event(int type, int node) {
      now += 20_000;
      switch (type) {
        case 0 -> crash(node);
        case 1, 2, 3 -> side[node] = 1 - side[node];
        case 4 -> Arrays.fill(side, 0);
        case 5, 6 -> up[node] = true;
        default -> setDisk(node, List.of(State.values()).get(type - 7));
      }
      settle();
    }

    /**
     * Changes the state of a disk. A disk that has rejected even the mark stays faulty until its
     * node is a member again, because it would otherwise look like a healthy disk after a power
     * failure.
     */
    private void setDisk(int node, State state) {
      State before = disks[node].state();
      if ((before != State.READ_ONLY && before != State.FROZEN) || isMember(node)) {
        disks[node].setState(state);
        time.advance(Duration.ofSeconds(2));
      }
    }

    private boolean isMember(int node) {
      return meshes.stream().anyMatch(mesh -> mesh.contains(node));
    }

    /** Replaces the node's memory with the content of its disk. */
    private void restart(int node) {
      savers[node] =
          disks[node].restart(
              address(node),
              time,
              stored ->
                  known[node] =
                      ignoresMarks
                          ? new KnownMesh(stored.mesh().changedAt(), stored.mesh().members())
                          : stored.mesh());
    }

    private void saveMembers() {
      for (Set<Integer> mesh : meshes) {
        KnownMesh list = remembered(mesh);
        for (int node : mesh) {
          if (known[node].outdated() || !known[node].members().equals(list.members())) {
            known[node] = list;
            savers[node].save(new RememberedCluster(list, "", address(node)));
          }
        }
      }
      time.advance(Duration.ofSeconds(1));
    }

    private void crash(int node) {
      up[node] = false;
      split();
    }

    /** Splits each mesh along the network partition and keeps only the sides that survive. */
    private void split() {
      List<Set<Integer>> surviving = new ArrayList<>();
      for (Set<Integer> mesh : meshes) {
        for (int partition : new int[] {0, 1}) {
          Set<Integer> part = part(mesh, node -> up[node] && side[node] == partition);
          Set<Integer> rest = part(mesh, node -> !part.contains(node));
          if (!part.isEmpty() && MAJORITY.survives(addresses(part), addresses(rest))) {
            surviving.add(part);
          }
        }
      }
      List<Integer> before = meshes.stream().flatMap(Set::stream).toList();
      meshes.clear();
      meshes.addAll(surviving);
      before.stream().filter(node -> !isMember(node)).forEach(this::restart);
      saveMembers();
    }

    private void settle() {
      split();
      for (int round = 0; round < 2; round++) {
        for (int node = 0; node < NODES; node++) {
          start(node);
        }
      }
    }

    private void start(int node) {
      if (!up[node] || isMember(node)) {
        return;
      }
      Verdict verdict =
          new FormationRule(MAJORITY, true, Set.of(), Duration.ofSeconds(15))
              .evaluate(address(node), candidates(), probeAll(node), Duration.ofMinutes(1));
      if (verdict instanceof Verdict.Form) {
        meshes.add(new TreeSet<>(Set.of(node)));
      } else if (verdict instanceof Verdict.Join join) {
        meshes.stream()
            .filter(mesh -> addresses(mesh).containsAll(join.members()))
            .findFirst()
            .orElseThrow()
            .add(node);
      }
      saveMembers();
    }

    private FormationCandidates candidates() {
      List<String> listed = IntStream.range(0, seeds).mapToObj(Model::address).toList();
      return new FormationCandidates(listed, List.of(), true, "", Duration.ZERO);
    }

    private Map<String, ProbeResult> probeAll(int prober) {
      Map<String, ProbeResult> results = new HashMap<>();
      for (int node = 0; node < NODES; node++) {
        results.put(address(node), probe(prober, node));
      }
      return results;
    }

    private ProbeResult probe(int prober, int node) {
      if (side[prober] != side[node]) {
        return ProbeResult.of(NodeStatus.UNREACHABLE);
      }
      if (!up[node]) {
        return ProbeResult.of(NodeStatus.ABSENT);
      }
      return new ProbeResult(
          isMember(node) ? NodeStatus.MEMBER : NodeStatus.UNJOINED, "n" + node, known[node], true);
    }

    private KnownMesh remembered(Set<Integer> mesh) {
      return new KnownMesh(
          now, mesh.stream().collect(Collectors.toMap(Model::address, node -> "n" + node)));
    }

    private static Set<Integer> part(Set<Integer> mesh, IntPredicate filter) {
      return mesh.stream().filter(filter::test).collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> addresses(Set<Integer> nodes) {
      return nodes.stream().map(Model::address).toList();
    }

    private static String address(int node) {
      return "10.0.0." + (node + 1) + ":7355";
    }
  }

  @Property(tries = 5_000, seed = "1")
  @Tag("full")
  void atMostOneMeshExists(
      @ForAll @IntRange(min = 1, max = NODES) int seeds,
      @ForAll @Size(max = 25) List<@IntRange(max = 7 * NODES - 1) Integer> events) {
    Model model = new Model(seeds);
    for (int event : events) {
      model.event(event / NODES, event % NODES);
      assertThat(model.meshes).as("after event " + event).hasSizeLessThanOrEqualTo(1);
    }
  }

  /** Returns whether a random schedule with disk faults produces a second mesh. */
  private static boolean formsSecondMesh(long seed, boolean ignoresMarks) {
    SplittableRandom random = new SplittableRandom(seed);
    // The mesh starts with three nodes, which include all seed nodes.
    Model model = new Model(1 + random.nextInt(3), 3);
    model.ignoresMarks = ignoresMarks;
    for (int step = 0; step < 25 && model.meshes.size() <= 1; step++) {
      model.event(random.nextInt(7 + State.values().length), random.nextInt(NODES));
    }
    return model.meshes.size() > 1;
  }

  @Example
  @Tag("extended")
  void failedAndDelayedSavesProduceNoSecondMesh() {
    assertThat(IntStream.range(0, Tier.seeds(3_000)).filter(seed -> formsSecondMesh(seed, false)))
        .as("seeds with a second mesh")
        .isEmpty();
  }

  @Example
  void simulationFindsSecondMeshIfOutdatedListsCount() {
    assertThat(IntStream.range(0, 3_000).anyMatch(seed -> formsSecondMesh(seed, true))).isTrue();
  }

  @Example
  void nodesThatMissedTheGrowthOfTheMeshDoNotFormAnother() {
    for (State state : State.values()) {
      for (int seeds = 1; seeds <= 3; seeds++) {
        Model model = new Model(seeds, 3);
        model.setDisk(0, state);
        model.setDisk(1, state);
        model.event(5, 3);
        model.event(5, 4);
        model.event(1, 0);
        model.event(1, 1);
        assertThat(model.meshes).as("%s, %d seeds", state, seeds).containsExactly(Set.of(2, 3, 4));
      }
    }
  }

  @Example
  void meshFormsAgainAfterAllNodesRestart() {
    Model model = new Model(3);
    for (int node = 0; node < NODES; node++) {
      model.event(0, node);
    }
    assertThat(model.meshes).isEmpty();
    for (int node = 0; node < NODES; node++) {
      model.event(5, node);
    }
    assertThat(model.meshes).singleElement().satisfies(mesh -> assertThat(mesh).hasSize(NODES));
  }
}
