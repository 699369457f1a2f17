package io.actormesh.spring.autoconfigure;

import static java.util.Objects.requireNonNullElse;

import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.time.Threads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * The beans that must stop before the node does: servers, message listeners, and the beans that
 * depend on the node. A bean that the node itself depends on is never among them. Thread-safe.
 */
final class NodeCallers {

  private static final Logger LOG = LoggerFactory.getLogger(NodeCallers.class);

  private final ConfigurableApplicationContext context;
  private final ConfigurableListableBeanFactory beans;
  private final AtomicBoolean stopping = new AtomicBoolean();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  NodeCallers(ConfigurableApplicationContext context) {
    this.context = context;
    this.beans = context.getBeanFactory();
  }

  /** Returns the names of the beans that the node depends on, directly or through other beans. */
  Set<String> dependencies() {
    return reachable(beans::getDependenciesForBean);
  }

  /** Stops the callers on another thread, unless that has already been started. */
  CompletableFuture<Void> stop() {
    if (stopping.compareAndSet(false, true)) {
      Thread thread = Threads.daemon("actormesh-spring-drain", this::stopOnce);
      thread.setContextClassLoader(context.getClassLoader());
      thread.start();
    }
    return stopped;
  }

  /** Stops the callers on this thread, or waits for the thread that is stopping them. */
  void stopAndWait() {
    if (stopping.compareAndSet(false, true)) {
      stopOnce();
    } else {
      // That thread may need a lock that Spring holds while it closes the context.
      await(stopped);
    }
  }

  private void stopOnce() {
    try {
      AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
      Set<String> used = dependencies();
      Set<String> dependents = reachable(beans::getDependentBeans);
      dependents.removeAll(used);
      runningByPhase(used, dependents).values().forEach(this::stopPhase);
      // Spring destroys beans after all phases, when their destroy methods could no longer call.
      dependents.stream()
          .filter(this::hasDestroyMethod)
          .toList()
          .forEach(((DefaultListableBeanFactory) beans)::destroySingleton);
    } catch (RuntimeException e) {
      LOG.warn("Failed to stop the beans that use the node", e);
    } finally {
      stopped.complete(null);
    }
  }

  private NavigableMap<Integer, List<Lifecycle>> runningByPhase(
      Set<String> used, Set<String> dependents) {
    NavigableMap<Integer, List<Lifecycle>> phases = new TreeMap<>(Comparator.reverseOrder());
    for (String name : beans.getBeanNamesForType(Lifecycle.class, false, false)) {
      if (beans.getSingleton(name) instanceof Lifecycle bean
          && !(bean instanceof NodeLifecycle)
          && !used.contains(name)
          && bean.isRunning()) {
        int phase = bean instanceof Phased phased ? phased.getPhase() : 0;
        if (phase > NodeLifecycle.PHASE || dependents.contains(name)) {
          phases.computeIfAbsent(phase, absent -> new ArrayList<>()).add(bean);
        }
      }
    }
    return phases;
  }

  private void stopPhase(List<Lifecycle> phase) {
    await(
        CompletableFuture.allOf(
            phase.stream().map(NodeCallers::stopBean).toArray(CompletableFuture<?>[]::new)));
  }

  private static CompletableFuture<Void> stopBean(Lifecycle bean) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    try {
      if (bean instanceof SmartLifecycle smart) {
        smart.stop(() -> done.complete(null));
        return done;
      }
      bean.stop();
    } catch (RuntimeException e) {
      LOG.warn("Failed to stop {}", bean.getClass().getName(), e);
    }
    return CompletableFuture.completedFuture(null);
  }

  private void await(CompletableFuture<?> future) {
    Duration timeout =
        DurationStyle.detectAndParse(
            context
                .getEnvironment()
                .getProperty("spring.lifecycle.timeout-per-shutdown-phase", "30s"));
    try {
      var unused = future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "The beans that use the node did not stop within {} ms (spring.lifecycle.timeout-per-shutdown-phase)",
          timeout.toMillis());
    }
  }

  private boolean hasDestroyMethod(String name) {
    Object bean = beans.getSingleton(name);
    if (bean == null
        || !beans.containsBeanDefinition(name)
        || !(beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition)) {
      return false;
    }
    String method =
        requireNonNullElse(definition.getDestroyMethodName(), AbstractBeanDefinition.INFER_METHOD);
    return bean instanceof DisposableBean
        || !definition.getExternallyManagedDestroyMethods().isEmpty()
        || (method.equals(AbstractBeanDefinition.INFER_METHOD)
            ? bean instanceof AutoCloseable
            : !method.isEmpty());
  }

  private Set<String> reachable(Function<String, String[]> edges) {
    List<String> nodes = List.of(beans.getBeanNamesForType(MeshNode.class, false, false));
    Set<String> found = new LinkedHashSet<>();
    Deque<String> open = new ArrayDeque<>(nodes);
    while (!open.isEmpty()) {
      Stream.of(edges.apply(open.remove())).filter(found::add).forEach(open::add);
    }
    found.removeAll(nodes);
    return found;
  }
}
