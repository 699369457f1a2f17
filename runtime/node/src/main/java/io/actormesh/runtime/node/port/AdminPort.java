package io.actormesh.runtime.node.port;

import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The node's interface to the admin server. It keeps the node independent of the optional admin
 * module.
 */
public interface AdminPort {

  /**
   * Opens the admin port. It is opened before the other HTTP ports so that health probes get a
   * response while the node is still joining the cluster.
   */
  CompletionStage<Done> open();

  /** Marks startup as complete, so that the startup probe succeeds. */
  void markStarted();

  /** Returns the bound port, or 0 if the port is not open yet or the node has no admin port. */
  int port();

  /** Returns the reasons why the readiness probe fails, or an empty list if the node is ready. */
  CompletionStage<List<String>> notReadyReasons();
}
