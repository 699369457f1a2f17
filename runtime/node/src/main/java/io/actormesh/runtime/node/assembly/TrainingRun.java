package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.contract.ServiceContract;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.warmup.StartupCache;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A run that replaces the start of a node, so that the JVM can write a class archive or a cache.
 *
 * <p>The run starts a {@link TrainingNode}, with an in-memory database if {@code actormesh-state}
 * and H2 are present. It sends about 13,000 requests to a built-in service, a proxy route and the
 * admin port, which has a temporary certificate. It then encodes and decodes samples of the
 * application's types, and loads the classes of PostgreSQL's driver. It runs none of the
 * application's factories, handlers, consumers, health checks or routes, and does not validate the
 * configuration.
 */
final class TrainingRun {

  private static final Logger LOG = LoggerFactory.getLogger(TrainingRun.class);

  /** The timeout for shutdown hooks. A container's hook can wait for the thread that is exiting. */
  private static final Duration HOOKS_TIMEOUT = Duration.ofSeconds(60);

  private TrainingRun() {}

  /** Trains, and exits the JVM with status 0, or with 1 after a failure. */
  @SuppressForbidden("the result is the exit status, and must be visible without a logging backend")
  static void runAndExit(List<ServiceContract<?>> contracts, List<Hosting<?>> hostings) {
    report(
        "This is a training run, because actormesh.training (MESH_TRAINING) is on. The configured"
            + " node does not start, and the JVM will exit. Remove the setting to serve requests.");
    int status = 1;
    try {
      TrainingNode.run();
      contracts.forEach(TrainingCodecs::exercise);
      hostings.forEach(TrainingCodecs::exerciseStoredTypes);
      TrainingClasses.load();
      StartupCache.recordJars();
      report(
          "The training run is complete. Contracts: "
              + contracts.stream().map(ServiceContract::name).toList());
      status = 0;
    } catch (Throwable t) {
      // Throwable is caught because incompatible library versions cause a LinkageError.
      LOG.error("Failure in the training run", t);
      report("The training run failed, so do not use its archive or cache: " + t);
    }
    int code = status;
    CompletableFuture.delayedExecutor(HOOKS_TIMEOUT.toSeconds(), TimeUnit.SECONDS, Runnable::run)
        .execute(() -> Runtime.getRuntime().halt(code));
    Runtime.getRuntime().exit(code);
  }

  @SuppressForbidden("the reason for the exit must be visible with any logging configuration")
  private static void report(String message) {
    System.err.println(message);
  }
}
