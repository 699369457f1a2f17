package io.actormesh.runtime.node.events;

import io.actormesh.runtime.config.Finding;
import io.actormesh.runtime.config.Findings;
import io.actormesh.runtime.config.NodeSettings;
import io.actormesh.runtime.node.Hosting;
import io.actormesh.runtime.node.keyed.StoredState;
import io.actormesh.runtime.view.View;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** The checks of view declarations that need neither an actor system nor a database. */
public final class ViewFindings {

  private ViewFindings() {}

  /**
   * Adds a finding for each invalid declaration.
   *
   * @param hosted the services that this node hosts
   * @return the declared views and the versions that they replace, each of them once
   */
  public static List<View<?>> check(
      List<View<?>> declared,
      List<Hosting<?>> hosted,
      StoredState state,
      NodeSettings settings,
      Findings findings) {
    List<View<?>> views =
        declared.stream().flatMap(view -> view.versions().stream()).distinct().toList();
    Set<String> tables = new HashSet<>();
    for (View<?> view : views) {
      BiConsumer<String, String> error =
          (problem, fix) -> findings.add(Finding.error(view.toString(), "", problem, fix));
      if (!tables.add(view.table().name())) {
        error.accept("it is declared twice", "Give each view its own name or version");
      }
      if (view.eventTypes().isEmpty()) {
        error.accept("it has no fold", "Call View.fold, and declare the view that it returns");
      }
      if (state.store().isEmpty()) {
        error.accept(
            "views require the journal of actormesh-state, but this node does not use it",
            "Add the actormesh-state module, remove pekko.persistence.journal.plugin, and set"
                + " actormesh.state.url");
      }
      checkSource(view, ConsumerFindings.find(hosted, view.table().service()), settings, error);
    }
    return views;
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
    } else if (source.isPresent() && !ConsumerFindings.stores(source.get())) {
      error.accept(
          "its source " + service + " is not a keyed, event-sourced service",
          "Host it with Placement.keyed(...).storing(...) and an EventSourcedBehavior");
    }
  }
}
