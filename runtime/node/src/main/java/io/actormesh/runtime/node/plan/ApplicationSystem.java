package io.actormesh.runtime.node.plan;

import io.actormesh.runtime.config.PekkoAliases;
import io.actormesh.runtime.node.ServiceClients;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The arguments that a Pekko application passes to {@code ActorSystem.create}, apart from the
 * configuration.
 *
 * @param guardian the factory of the guardian behavior, or empty if the application has none
 * @hidden
 */
public record ApplicationSystem(
    String name,
    Optional<Function<ServiceClients, ? extends Behavior<?>>> guardian,
    ActorSystemSetup setup) {

  public static final ApplicationSystem DEFAULT =
      new ApplicationSystem(
          PekkoAliases.DEFAULT_SYSTEM_NAME, Optional.empty(), ActorSystemSetup.empty());

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]*");

  public ApplicationSystem withName(String newName) {
    if (!NAME.matcher(newName).matches()) {
      throw new IllegalArgumentException(
          "name: '"
              + newName
              + "' (expected: letters, digits, '-' and '_', starting with a letter or digit)");
    }
    return new ApplicationSystem(newName, guardian, setup);
  }

  public ApplicationSystem withGuardian(Function<ServiceClients, ? extends Behavior<?>> factory) {
    if (guardian.isPresent()) {
      throw new IllegalStateException(
          "The guardian is already set. An actor system has one guardian; spawn other actors as its"
              + " children.");
    }
    return new ApplicationSystem(name, Optional.of(factory), setup);
  }

  public ApplicationSystem withSetup(Setup added) {
    if (added instanceof BootstrapSetup) {
      throw new IllegalArgumentException(
          "setup: BootstrapSetup (expected: any other Setup). Pass the configuration to"
              + " MeshNodeBuilder.config instead.");
    }
    if (setup.get(added.getClass()).isPresent()) {
      throw new IllegalArgumentException(
          "setup: a second " + added.getClass().getName() + " (expected: one Setup per class)");
    }
    return new ApplicationSystem(name, guardian, setup.withSetup(added));
  }

  public boolean hasDefaultName() {
    return name.equals(PekkoAliases.DEFAULT_SYSTEM_NAME);
  }
}
