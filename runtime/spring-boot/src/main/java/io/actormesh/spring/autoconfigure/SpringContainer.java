package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.MeshNodeBuilder;
import io.actormesh.runtime.node.NodeContainer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** The application context as the container of a node. Thread-safe. */
final class SpringContainer implements NodeContainer {

  private final ConfigurableListableBeanFactory beans;
  private final NodeCallers callers;
  private final CompletableFuture<MeshNode> usable = new CompletableFuture<>();
  private final CompletableFuture<Done> applicationStarted = new CompletableFuture<>();
  private volatile CompletableFuture<?> nodeStarted =
      CompletableFuture.completedFuture(Done.getInstance());
  private volatile Optional<String> notReadyReason = Optional.of("The application is starting.");

  SpringContainer(ConfigurableListableBeanFactory beans, NodeCallers callers) {
    this.beans = beans;
    this.callers = callers;
  }

  /** Starts a node, and returns it as soon as it can make calls. */
  MeshNode start(MeshNodeBuilder builder) {
    nodeStarted = builder.container(this).startAsync().toCompletableFuture();
    return (MeshNode) await(CompletableFuture.anyOf(usable, nodeStarted));
  }

  /** Lets the node announce its services, and returns whether it was still waiting for that. */
  boolean release() {
    return applicationStarted.complete(Done.getInstance()) && !nodeStarted.isDone();
  }

  /** Waits until the node is ready, and throws the failure of its startup. */
  void awaitNode() {
    var unused = await(nodeStarted);
  }

  void setAcceptingTraffic(boolean accepting) {
    notReadyReason =
        accepting ? Optional.empty() : Optional.of("The application is refusing traffic.");
  }

  @SuppressForbidden("Spring starts its beans sequentially")
  private static Object await(CompletableFuture<?> future) {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  @Override
  public CompletionStage<?> onUsable(MeshNode node) {
    usable.complete(node);
    return applicationStarted;
  }

  @Override
  public Optional<String> notReadyReason() {
    return notReadyReason;
  }

  @Override
  public CompletionStage<?> stopCallers() {
    return callers.stop();
  }

  @Override
  public Object createValidator(Class<?> type) {
    return beans.createBean(type);
  }
}
