package io.actormesh.spring.testing;

import io.actormesh.runtime.SuppressForbidden;
import io.actormesh.runtime.node.MeshNode;
import io.actormesh.runtime.node.assembly.StartedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;

/**
 * The nodes of all test contexts in this JVM. Spring keeps a context open after its tests, so its
 * node would take events and reminders from a later context on the same schema, and would serve
 * outdated entities when it is used again. Such nodes therefore take turns.
 *
 * <p>Closing the idle context instead would run its destruction callbacks, which can drop the
 * tables or stop the database server of the next context. This class is thread-safe.
 */
final class CachedNodes {

  /** The only instance, because Spring's context cache is static too. */
  static final CachedNodes INSTANCE = new CachedNodes();

  private static final Logger LOG = LoggerFactory.getLogger(CachedNodes.class);

  private static final class Entry {
    final ApplicationContext context;
    final MeshNode node;
    final SharedSchema schema;

    /** The running tests, of which there can be several if they run in parallel. */
    final List<Object> tests = new ArrayList<>();

    /** Whether {@link MeshTestListener} has seen this context, and can therefore resume it. */
    boolean resumable;

    boolean suspended;

    Entry(ApplicationContext context, MeshNode node) {
      this.context = context;
      this.node = node;
      this.schema = new SharedSchema(StartedNode.of(node).parts());
    }
  }

  /** A node removes itself without the lock, because the holder may be waiting for that node. */
  private final List<Entry> entries = new CopyOnWriteArrayList<>();

  private CachedNodes() {}

  /** Adds a node that has just started, and gives it the turn. */
  synchronized void add(ApplicationContext context, MeshNode node) {
    Entry entry = new Entry(context, node);
    entry.schema.allowMeshesOfThisJvm();
    entries.add(entry);
    var unused = node.whenTerminated().thenRun(() -> entries.remove(entry));
    activate(context);
  }

  /** Suspends the idle nodes on the schemas of a context's nodes, and then resumes the latter. */
  synchronized void activate(ApplicationContext context) {
    List<Entry> own = entriesOf(context);
    for (Entry other : entries) {
      if (other.resumable
          && !other.suspended
          && other.tests.isEmpty()
          && !own.contains(other)
          && own.stream().anyMatch(entry -> entry.schema.competesWith(other.schema))) {
        LOG.info(
            "Suspending the consumers, reminders and persistent entities of node {}, because"
                + " another test context uses its database",
            other.node.name());
        other.suspended = true;
        await(other, other.schema.suspend());
      }
    }
    resume(own);
  }

  /** Resumes all nodes before a test class whose context {@link MeshTestListener} will not see. */
  synchronized void resumeAll() {
    resume(entries);
  }

  private static void resume(List<Entry> nodes) {
    for (Entry entry : nodes) {
      if (entry.suspended) {
        entry.suspended = false;
        await(entry, entry.schema.resume());
      }
    }
  }

  /** Activates a context, and keeps its nodes from being suspended until {@link #onTestEnded}. */
  synchronized void onTestStarted(ApplicationContext context, Object test) {
    activate(context);
    for (Entry entry : entriesOf(context)) {
      entry.resumable = true;
      entry.tests.add(test);
    }
  }

  synchronized void onTestEnded(Object test) {
    entries.forEach(entry -> entry.tests.remove(test));
  }

  /** Returns the nodes of a context and of its ancestors. */
  private List<Entry> entriesOf(@Nullable ApplicationContext context) {
    List<Entry> found = new ArrayList<>();
    if (context != null) {
      entries.stream().filter(entry -> entry.context.equals(context)).forEach(found::add);
      found.addAll(entriesOf(context.getParent()));
    }
    return found;
  }

  @SuppressForbidden("Spring calls its test listeners synchronously")
  private static void await(Entry entry, CompletionStage<?> step) {
    var unused =
        CompletableFuture.anyOf(
                step.toCompletableFuture(), entry.node.whenTerminated().toCompletableFuture())
            .join();
  }
}
