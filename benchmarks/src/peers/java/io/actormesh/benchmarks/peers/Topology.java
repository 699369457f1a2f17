package io.actormesh.benchmarks.peers;

import io.actormesh.benchmarks.application.MeshHotelSearch;
import io.actormesh.benchmarks.application.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A way to deploy the hotel search. */
enum Topology {
  GRPC("gRPC, three tiers", false),
  SINGLE("One node", false),
  REPLICAS("Three replicas", false),
  TIERS("Three tiers", false),
  GRPC_TLS("gRPC, three tiers, mutual TLS", true),
  REPLICAS_TLS("Three replicas, mutual TLS", true);

  /** The number of free ports that a deployment needs: one for each JVM, and one for the seed. */
  static final int PORTS = 4;

  final String label;
  final boolean tls;

  Topology(String label, boolean tls) {
    this.label = label;
    this.tls = tls;
  }

  /** Returns the number of JVMs that serve HTTP, on the first ports. */
  int ingresses() {
    return this == REPLICAS || this == REPLICAS_TLS ? 3 : 1;
  }

  /** Returns the command line of each JVM. */
  List<List<String>> commands(List<String> ports) {
    return IntStream.range(0, this == SINGLE ? 1 : 3)
        .mapToObj(jvm -> this == GRPC || this == GRPC_TLS ? grpc(jvm, ports) : mesh(jvm, ports))
        .toList();
  }

  private List<String> grpc(int jvm, List<String> ports) {
    List<String> command =
        tls
            ? PeerProcess.javaCommand(
                GrpcHotelSearch.class,
                "-D" + PeerCertificate.FOLDER_PROPERTY + "=" + PeerCertificate.key().getParent())
            : PeerProcess.javaCommand(GrpcHotelSearch.class);
    command.add(List.of(Tier.values()).get(jvm).name());
    command.addAll(ports.subList(0, 3));
    return command;
  }

  private List<String> mesh(int jvm, List<String> ports) {
    List<String> options = new ArrayList<>();
    if (tls) {
      MeshPeer.mutualTls()
          .entrySet()
          .forEach(
              setting ->
                  options.add("-D" + setting.getKey() + "=" + setting.getValue().unwrapped()));
    }
    List<String> command =
        PeerProcess.javaCommand(MeshHotelSearch.class, options.toArray(String[]::new));
    String seed = ports.get(PORTS - 1);
    command.addAll(List.of(seed, jvm == 0 ? seed : "0", jvm < ingresses() ? ports.get(jvm) : ""));
    List<String> tiers = Stream.of(Tier.values()).map(Tier::name).toList();
    command.addAll(this == TIERS ? List.of(tiers.get(jvm)) : tiers);
    return command;
  }
}
