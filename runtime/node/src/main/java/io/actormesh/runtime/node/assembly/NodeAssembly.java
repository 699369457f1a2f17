package io.actormesh.runtime.node.assembly;

import io.actormesh.runtime.node.feature.Feature;
import io.actormesh.runtime.node.parts.ConsulRegistrations;
import io.actormesh.runtime.node.parts.FeatureHooks;
import io.actormesh.runtime.node.parts.NodeParts;
import io.actormesh.runtime.node.plan.NodePlan;
import io.actormesh.runtime.node.port.AdminPort;
import io.actormesh.runtime.node.port.AdminStart;
import io.actormesh.runtime.node.port.NoAdminPort;
import io.actormesh.runtime.node.process.OptionalModule;
import io.actormesh.runtime.node.process.StartedParts;

/**
 * Assembles a node. It first creates the components on the call path, and then the components that
 * depend on them, such as the HTTP ports and the shutdown logic.
 */
final class NodeAssembly {

  private final NodeParts parts;
  private final FeatureHooks hooks;
  private final ConsulRegistrations registrations;
  private final Lifecycle lifecycle;
  private final PeriodicTasks periodicTasks;
  private final AdminPort admin;

  /**
   * Starts the components, and registers each one with {@code started} so that it is stopped on
   * shutdown.
   */
  NodeAssembly(NodePlan plan, StartedParts started) {
    this.parts = new NodeParts(plan, started);
    this.hooks = new FeatureHooks(started, parts.metrics());
    Feature.all(parts).forEach(feature -> feature.install(hooks));
    plan.container()
        .ifPresent(container -> hooks.readiness("application", container::notReadyReason));
    this.registrations = new ConsulRegistrations(parts);
    this.lifecycle = new Lifecycle(parts, hooks, registrations);
    var unused =
        parts
            .durable()
            .persistence
            .dataChecks()
            .whenRejected()
            .thenAccept(lifecycle::onDatabaseRejected);
    this.periodicTasks =
        started.add("housekeeping", new PeriodicTasks(parts), PeriodicTasks::close);
    this.admin =
        OptionalModule.ADMIN.isPresent()
            ? new AdminStart(parts, hooks, registrations, lifecycle::tryStartDrain)
            : new NoAdminPort(parts.state());
  }

  NodeParts parts() {
    return parts;
  }

  FeatureHooks hooks() {
    return hooks;
  }

  ConsulRegistrations consulRegistrations() {
    return registrations;
  }

  Lifecycle lifecycle() {
    return lifecycle;
  }

  PeriodicTasks periodicTasks() {
    return periodicTasks;
  }

  AdminPort admin() {
    return admin;
  }
}
