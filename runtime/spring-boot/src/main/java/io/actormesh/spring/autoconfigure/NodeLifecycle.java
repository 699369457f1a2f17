package io.actormesh.spring.autoconfigure;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import io.actormesh.runtime.time.Threads;
import io.actormesh.runtime.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Makes the node ready, drains it and ends the application, at the right points of Spring's
 * lifecycle.
 */
final class NodeLifecycle
    implements SmartLifecycle, ApplicationListener<ApplicationEvent>, Ordered {

  /**
   * The phase in which the node drains. Message listeners and the web server stop earlier, and
   * executors, schedulers and connection factories stop later.
   */
  static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  static final String BEAN_NAME = "meshLifecycle";

  /** The time for which the node waits for runners, which some applications never return from. */
  private static final Duration RUNNER_TIMEOUT = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

  private final ConfigurableApplicationContext context;
  private final MeshNode node;
  private final SpringContainer container;
  private final NodeCallers callers;
  private final Timers timers;
  private volatile boolean running;
  private volatile boolean closing;

  NodeLifecycle(
      ConfigurableApplicationContext context,
      MeshNode node,
      SpringContainer container,
      NodeCallers callers,
      Timers timers) {
    this.context = context;
    this.node = node;
    this.container = container;
    this.callers = callers;
    this.timers = timers;
  }

  @Override
  public int getPhase() {
    return PHASE;
  }

  /** Returns the first position, so that the application's own listeners find a ready node. */
  @Override
  public int getOrder() {
    return Ordered.HIGHEST_PRECEDENCE;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public void start() {
    running = true;
    var unused = node.whenTerminated().thenRun(this::onNodeTerminated);
    if (context.containsLocalBean("springApplicationArguments")) {
      var unusedTimeout =
          timers
              .completeOnTimeout(new CompletableFuture<Done>(), Done.getInstance(), RUNNER_TIMEOUT)
              .thenRun(this::onRunnersOverdue);
    } else {
      // Only SpringApplication publishes the events of readiness.
      container.setAcceptingTraffic(true);
      becomeReady();
    }
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationReadyEvent ready
        && context.equals(ready.getApplicationContext())) {
      becomeReady();
    } else if (event instanceof AvailabilityChangeEvent<?> change
        && change.getState() instanceof ReadinessState state) {
      container.setAcceptingTraffic(state == ReadinessState.ACCEPTING_TRAFFIC);
    } else if (event instanceof ContextClosedEvent closed
        && context.equals(closed.getApplicationContext())) {
      onClosing();
    }
  }

  private void becomeReady() {
    // A runner may have closed the application.
    if (!closing && !StartedNode.of(node).managed().wasStoppedByApplication()) {
      var unused = container.release();
      container.awaitNode();
    }
  }

  private void onRunnersOverdue() {
    if (!closing && container.release()) {
      LOG.warn(
          "The application is not ready after {} s, probably because an ApplicationRunner or a"
              + " CommandLineRunner has not returned. Node {} now accepts calls from other nodes, but"
              + " its readiness probe fails until the application is ready",
          RUNNER_TIMEOUT.toSeconds(),
          node.name());
    }
  }

  private void onClosing() {
    closing = true;
    StartedNode.of(node).managed().announceDrain();
    // Spring stops the dependents of a bean first, whatever their phase. The dependencies are added
    // only now, because they would also change the order in which the beans start.
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String name : callers.dependencies()) {
      if (beans.getSingleton(name) instanceof Lifecycle) {
        beans.registerDependentBean(name, BEAN_NAME);
      }
    }
  }

  /** Drains the node, unless the context is only paused. A node cannot start again. */
  @Override
  public void stop() {
    if (closing) {
      running = false;
      callers.stopAndWait();
      node.close();
    }
  }

  private void onNodeTerminated() {
    if (closing || StartedNode.of(node).managed().wasStoppedByApplication()) {
      return;
    }
    Thread thread =
        Threads.nonDaemon(
            "actormesh-spring-exit",
            () -> {
              if (context.isActive()) {
                LOG.info("Closing the application, because node {} has terminated", node.name());
                AvailabilityChangeEvent.publish(context, LivenessState.BROKEN);
                context.close();
              }
            });
    thread.setContextClassLoader(context.getClassLoader());
    thread.start();
  }
}
