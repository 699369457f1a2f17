package io.actormesh.meshctl;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The {@code meshctl policies delete} command, which removes the run-time settings of a policy. */
@Command(
    name = "delete",
    description =
        "Deletes the settings made at run time, so that only the nodes' configuration files apply.")
final class PolicyDeleteCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(
      paramLabel = "<service>",
      description = "The name of the service, or 'default' for all services.")
  private String service = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  PolicyDeleteCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    return change.apply(AdminRequest.of("DELETE", "policies", service), context);
  }
}
