package io.actormesh.it;

import io.actormesh.test.Needs;
import io.actormesh.test.Program;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The Kubernetes objects defined in {@code deploy/kubernetes}. */
@Needs("openssl")
record Manifests(List<HasMetadata> objects) {

  private static final Path FOLDER = Path.of("../..", "deploy", "kubernetes");

  static Manifests read() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      Stream<HasMetadata> listed =
          files.filter(Manifests::isManifest).sorted().flatMap(Manifests::objects);
      return new Manifests(Stream.concat(listed, Stream.of(generatedConfigMap())).toList());
    }
  }

  /** Returns the ConfigMap that Kustomize generates, without the hash in its name. */
  private static ConfigMap generatedConfigMap() throws IOException {
    ConfigMap generated = new ConfigMap();
    generated.setMetadata(new ObjectMeta());
    generated.getMetadata().setName("greeter");
    generated.setData(Map.of("application.conf", text("application.conf")));
    return generated;
  }

  /** Returns the manifest file names that {@code kustomization.yaml} must list. */
  static List<String> files() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .filter(Manifests::isManifest)
          .map(file -> file.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  private static boolean isManifest(Path file) {
    return file.toString().endsWith(".yaml") && !file.endsWith("kustomization.yaml");
  }

  /**
   * Runs the {@code make-secrets} script, which generates the secrets of the mesh and of the admin
   * port.
   */
  static void generateSecrets(Path folder) {
    Program.of(FOLDER.resolve("make-secrets"), folder.toString()).run().assertSuccess();
  }

  /**
   * Copies the manifests to {@code target} and generates the secrets, as an operator would before
   * applying them.
   */
  static void copy(Path target) throws IOException, InterruptedException {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      for (Path file : files.filter(file -> file.toString().matches(".*[.](yaml|conf)")).toList()) {
        Path copy = target.resolve(FOLDER.relativize(file).toString());
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
    generateSecrets(target.resolve("secrets"));
  }

  static String kustomization() throws IOException {
    return text("kustomization.yaml");
  }

  /** Returns the optional autoscaler, which is not part of the default deployment. */
  static HorizontalPodAutoscaler autoscaler() throws IOException {
    return new KubernetesSerialization()
        .unmarshal(text("autoscaling/autoscaler.yaml"), HorizontalPodAutoscaler.class);
  }

  static String text(String file) throws IOException {
    return Files.readString(FOLDER.resolve(file));
  }

  <T extends HasMetadata> List<T> all(Class<T> type) {
    return objects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  <T extends HasMetadata> T only(Class<T> type) {
    List<T> found = all(type);
    if (found.size() != 1) {
      throw new AssertionError(
          "Expected exactly one " + type.getSimpleName() + ", but found " + found.size());
    }
    return found.get(0);
  }

  PodSpec pod() {
    return only(Deployment.class).getSpec().getTemplate().getSpec();
  }

  Container container() {
    return pod().getContainers().get(0);
  }

  private static Stream<HasMetadata> objects(Path file) {
    try {
      return objects(Files.readString(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Stream<HasMetadata> objects(String yaml) {
    Object parsed = new KubernetesSerialization().unmarshal(yaml);
    return parsed instanceof Collection<?> documents
        ? documents.stream().map(HasMetadata.class::cast)
        : Stream.of((HasMetadata) parsed);
  }
}
