package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.config.FeatureSettings;
import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.config.RemoteClusterSettings;
import io.actormesh.runtime.contract.Operation;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.policy.ConfiguredPolicies;
import io.actormesh.runtime.tls.CredentialFiles;
import io.actormesh.runtime.tls.Credentials;
import io.actormesh.runtime.tls.TlsFileException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The validated settings for calls to and from other clusters.
 *
 * @param exported the contracts of the services that this node exports to at least one cluster
 * @hidden
 */
public record RemoteClusterPlan(
    List<RemoteClusterSettings> clusters, Map<String, ServiceContract<?>> exported) {

  /** Checks the settings against the node's services, and reports their problems. */
  static RemoteClusterPlan of(
      FeatureSettings features,
      NodeSettings settings,
      Map<String, ServiceContract<?>> contracts,
      List<Hosting<?>> declared,
      ConfiguredPolicies policies,
      Findings findings) {
    List<RemoteClusterSettings> clusters = features.remoteClusters();
    Set<String> stateful =
        declared.stream()
            .filter(hosting -> hosting.keyed().isPresent() || hosting.placement().isSingle())
            .map(hosting -> hosting.contract().name())
            .collect(Collectors.toSet());
    Map<String, Set<String>> localOperations = new HashMap<>();
    contracts.forEach((name, contract) -> localOperations.put(name, localOperations(contract)));
    Set<String> external = features.external().names();
    policies.keepLocal(
        name -> stateful.contains(name) || external.contains(name), localOperations, findings);
    Map<String, ServiceContract<?>> exported = new HashMap<>();
    for (RemoteClusterSettings cluster : clusters) {
      if (!cluster.addresses().isEmpty()) {
        checkFiles(cluster.tls().files(), cluster.section() + ".", findings);
      }
      if (!cluster.exports().isEmpty() && settings.ingress().port().isPresent()) {
        checkIngress(cluster, clusters, settings, findings);
        exported.putAll(exports(cluster, contracts, stateful, findings));
      }
    }
    return new RemoteClusterPlan(clusters, Map.copyOf(exported));
  }

  /** Returns the clusters that may call this cluster. */
  public List<RemoteClusterSettings> callers() {
    return clusters.stream().filter(cluster -> !cluster.exports().isEmpty()).toList();
  }

  private static <C> Set<String> localOperations(ServiceContract<C> contract) {
    return contract.operations().stream()
        .filter(operation -> !operation.canCrossClusters())
        .map(Operation::name)
        .collect(Collectors.toSet());
  }

  private static Map<String, ServiceContract<?>> exports(
      RemoteClusterSettings cluster,
      Map<String, ServiceContract<?>> contracts,
      Set<String> stateful,
      Findings findings) {
    String path = cluster.section() + ".exports";
    Map<String, ServiceContract<?>> exported = new HashMap<>();
    for (String service : new TreeSet<>(cluster.exports())) {
      ServiceContract<?> contract = contracts.get(service);
      if (stateful.contains(service)) {
        findings.add(
            Finding.error(
                path,
                "",
                service + " is keyed or a singleton, so another cluster cannot call it",
                "Remove it from the list"));
      } else if (contract == null) {
        findings.add(
            Finding.warning(
                path,
                "",
                "this node does not export " + service + ", because it does not have the contract",
                "Check the name, and declare the service with host or expose"));
      } else {
        exported.put(service, contract);
      }
    }
    return exported;
  }

  private static void checkIngress(
      RemoteClusterSettings cluster,
      List<RemoteClusterSettings> all,
      NodeSettings settings,
      Findings findings) {
    if (settings.ingress().tls().isEmpty() || !settings.ingress().http2()) {
      findings.add(
          Finding.error(
              cluster.section() + ".exports",
              "",
              "calls from another cluster require TLS and HTTP/2 on the ingress",
              "Set actormesh.ingress.tls.certificate-file and key-file, and enable"
                  + " actormesh.ingress.http2"));
    }
    if (all.stream().filter(other -> other.clientName().equals(cluster.clientName())).count() > 1) {
      findings.add(
          Finding.error(
              cluster.section() + ".client-name",
              "",
              "more than one cluster has the client-name " + cluster.clientName(),
              "Give each cluster a certificate with its own name"));
    }
    cluster
        .clientAuthorities()
        .ifPresent(
            file ->
                checkFiles(
                    CredentialFiles.ofClient(file), cluster.section() + ".client-", findings));
  }

  private static void checkFiles(CredentialFiles files, String keyPrefix, Findings findings) {
    try {
      var unused = Credentials.read(files, InstantSource.system().instant());
    } catch (TlsFileException e) {
      findings.add(Finding.error(keyPrefix + e.part().key(), "", e.problem(), e.fix()));
    }
  }
}
