package io.actormesh.meshctl;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code meshctl policies rollback} command, which restores an earlier revision of a policy.
 */
@Command(
    name = "rollback",
    description = "Restores an earlier revision of a policy as a new revision.")
final class PolicyRollbackCommand implements Callable<Integer> {

  private final CommandContext context;

  @Parameters(
      index = "0",
      paramLabel = "<service>",
      description = "The name of the service, or 'default' for all services.")
  private String service = "";

  @Parameters(
      index = "1",
      paramLabel = "<revision>",
      description =
          "A revision number from 'meshctl policies history', or 0 for the configuration files.")
  private long revision;

  @Mixin private ChangeOptions change = new ChangeOptions();

  PolicyRollbackCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    AdminRequest request =
        AdminRequest.of("POST", "policies", service, "rollback")
            .with("revision", Long.toString(revision));
    return change.apply(request, context);
  }
}
