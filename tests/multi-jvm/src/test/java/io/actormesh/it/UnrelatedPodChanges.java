package io.actormesh.it;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Changes a pod in another namespace about six times per second, as in a shared cluster. */
final class UnrelatedPodChanges implements AutoCloseable {

  static final String NAME = "neighbor";

  private static final long INTERVAL_MILLIS = 160;

  private final KubernetesClient client;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

  /** Creates the pod and starts to change it. Closing this object closes the client. */
  UnrelatedPodChanges(KubernetesClient client) {
    this.client = client;
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(NAME).endMetadata().build())
        .create();
    client
        .resource(
            new ServiceAccountBuilder().withNewMetadata().withName("default").endMetadata().build())
        .inNamespace(NAME)
        .create();
    client
        .resource(
            new PodBuilder()
                .withNewMetadata()
                .withName(NAME)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage("main")
                .endContainer()
                .endSpec()
                .build())
        .inNamespace(NAME)
        .create();
    var unused =
        timer.scheduleWithFixedDelay(this::change, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void change() {
    try {
      client
          .pods()
          .inNamespace(NAME)
          .withName(NAME)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\": {\"annotations\": {\"changed\": \"" + System.nanoTime() + "\"}}}");
    } catch (KubernetesClientException e) {
      // A test has paused the server. The changes continue when it resumes.
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
    client.close();
  }
}
