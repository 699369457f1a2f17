package io.actormesh.runtime.node.port;

import io.actormesh.runtime.node.process.NodeState;
import io.actormesh.runtime.node.process.OptionalModule;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A no-op {@link AdminPort} that is used when the admin module is not on the class path. */
public record NoAdminPort(NodeState state) implements AdminPort {

  private static final Logger LOG = LoggerFactory.getLogger(NoAdminPort.class);

  @Override
  public CompletionStage<Done> open() {
    LOG.info(
        "The admin port, health probes and /metrics are disabled because {} is not on the class"
            + " path",
        OptionalModule.ADMIN.artifact());
    return CompletableFuture.completedFuture(Done.getInstance());
  }

  @Override
  public void markStarted() {}

  @Override
  public int port() {
    return 0;
  }

  @Override
  public CompletionStage<List<String>> notReadyReasons() {
    return CompletableFuture.completedFuture(
        state.isReady() ? List.of() : List.of(state.describe()));
  }
}
