package io.actormesh.runtime.node.feature;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.durable.NodePersistence;
import io.actormesh.runtime.failure.StageFailures;
import io.actormesh.runtime.node.StartException;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.FeatureHooks.Phase;
import io.actormesh.runtime.node.plan.Hosting;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.process.StartedParts.StopPhase;
import io.actormesh.runtime.view.LocalViews;
import io.actormesh.runtime.view.View;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import org.apache.pekko.Done;

/** The views that the application declares. */
record ViewFeature(NodePlan plan, LocalViews views, NodePersistence persistence)
    implements Feature {

  static void validate(NodePlan plan, Findings findings) {
    Set<String> tables = new HashSet<>();
    for (View<?> view : plan.views()) {
      BiConsumer<String, String> error =
          (problem, fix) -> findings.add(Finding.error(view.toString(), "", problem, fix));
      if (!tables.add(view.table().name())) {
        error.accept("it is declared twice", "Give each view its own name or version");
      }
      if (view.eventTypes().isEmpty()) {
        error.accept("it has no fold", "Call View.fold, and declare the view that it returns");
      }
      if (plan.state().store().isEmpty()) {
        error.accept(
            "views require the journal of actormesh-state, but this node does not use it",
            "Add the actormesh-state module, remove pekko.persistence.journal.plugin, and set"
                + " actormesh.state.url");
      }
      checkSource(
          view, Hosting.find(plan.hostings(), view.table().service()), plan.settings(), error);
    }
  }

  @Override
  public void install(FeatureHooks hooks) {
    hooks.started.addSync("views", StopPhase.CALLER, views, LocalViews::close);
    hooks.warnings("views", views::warnings);
    if (!plan.views().isEmpty()) {
      // A node with an invalid view must fail before it takes over a partition.
      hooks.onStart(
          Phase.JOINED,
          "prepare the views",
          () -> persistence.prepare().thenCompose(prepared -> start(views)));
      hooks.onStart(Phase.HOSTED, "wait for new views", views::awaitShortBuilds);
    }
  }

  private static CompletionStage<Done> start(LocalViews views) {
    return views
        .start()
        .exceptionally(
            failure -> {
              Throwable cause = StageFailures.unwrap(failure);
              throw new StartException(
                  "Failed to prepare the views.",
                  List.of(String.valueOf(cause.getMessage())),
                  cause);
            });
  }

  private static void checkSource(
      View<?> view,
      Optional<Hosting<?>> source,
      NodeSettings settings,
      BiConsumer<String, String> error) {
    String service = view.table().service();
    if (source.isEmpty() && settings.state().embedded()) {
      error.accept(
          "this node does not host its source "
              + service
              + ", and cannot read the embedded database of another node",
          "Set actormesh.state.url (MESH_STATE_URL) to the database of "
              + service
              + ", or declare the view only on its host and query it through a service there");
    } else if (source.isPresent() && source.get().stored().isEmpty()) {
      error.accept(
          "its source " + service + " is not a keyed, event-sourced service",
          "Host it with Placement.keyed(...).storing(...) and an EventSourcedBehavior");
    }
  }
}
